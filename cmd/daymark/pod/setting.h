// Which register of pods the gates and commands of this machine ask.
#pragma once

#include <optional>
#include <string>

#include "common/home.h"

#include "daymark/gate/cluster/outage_tracker.h"
#include "daymark/gate/cluster/quota_client.h"

namespace daymark::cli {

/// pods.json in the default folder.
struct PodSetting {
  std::string at;                    ///< a socket's path, or a URL
  std::string credential_file = {};  // NOLINT(readability-redundant-member-init)
  net::TlsTrust trust = {};
  bool insecure_cleartext = false;
};

/// None where no register was named here. Errors: errc::json_malformed, those of read_text.
[[nodiscard]] Outcome<std::optional<PodSetting>> read_pod_setting(
    const std::string& home = home_folder());

/// Replaces it; none: the gates ask no register any more. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> write_pod_setting(const std::optional<PodSetting>& setting);

/// Errors: those of read_credential.
[[nodiscard]] Outcome<cluster::QuotaClient> pod_client_of(const PodSetting& setting);

/// What the gates ask; none where no register was named here. Errors: as above.
[[nodiscard]] Outcome<std::optional<cluster::QuotaClient>> gate_pods();

/// What the commands of `daymark pod` ask: that one, else the register that this machine serves.
/// Errors: errc::pod_nowhere; as above.
[[nodiscard]] Outcome<cluster::QuotaClient> home_pods();

/// Exists while the installation in `home` finds its register failing.
[[nodiscard]] std::string outage_file(const std::string& home);

/// What all gates of this machine know of a register that fails. `clock` outlives it.
[[nodiscard]] cluster::OutageTracker home_outage(Clock& clock);

/// The folder of a register that this machine serves.
[[nodiscard]] std::string home_pod_folder();

}  // namespace daymark::cli
