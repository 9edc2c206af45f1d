// The setting that tells this machine's gates and commands which cluster quota service to use.
// `daymark allocation use` stores it as pods.json in the installation directory, `home`.
#pragma once

#include <optional>
#include <string>

#include "daymark/gate/cluster/outage_tracker.h"
#include "daymark/gate/cluster/quota_client.h"

namespace daymark::cluster {

struct QuotaSettings {
  std::string address;               ///< A socket path or a URL.
  std::string credential_file = {};  // NOLINT(readability-redundant-member-init)
  net::TlsTrust trust = {};
  bool insecure_cleartext = false;
};

/// Returns nothing if no service is configured. Errors: errc::json_malformed, those of read_text.
[[nodiscard]] Outcome<std::optional<QuotaSettings>> read_quota_settings(const std::string& home);

/// Queries the service and, if it responds, stores the settings with absolute paths. A wrong
/// address is thus noticed now and not by the next job. Returns what was stored. Errors: those of
/// quota_client_for and QuotaClient::list, errc::file_not_written.
[[nodiscard]] Outcome<QuotaSettings> select_quota_service(const std::string& home,
                                                          QuotaSettings settings);

/// Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> clear_quota_settings(const std::string& home);

/// Errors: those of read_credential.
[[nodiscard]] Outcome<QuotaClient> quota_client_for(const QuotaSettings& settings);

/// The client that gates use, or nothing if no service is configured. Errors: those of
/// read_quota_settings and quota_client_for.
[[nodiscard]] Outcome<std::optional<QuotaClient>> configured_client(const std::string& home);

/// The client that `daymark allocation` uses: the configured service, or else the one that runs in
/// default_service_directory. Errors: those of configured_client, errc::pod_nowhere.
[[nodiscard]] Outcome<QuotaClient> configured_or_local_client(const std::string& home);

[[nodiscard]] std::string default_service_directory(const std::string& home);

/// The tracker that all gates on this machine share. `clock` must outlive it.
[[nodiscard]] OutageTracker shared_outage_tracker(const std::string& home, Clock& clock);

/// If an outage is recorded, queries the service and ends the outage if it responds. Call it every
/// few seconds. Otherwise an idle host would mistake the next outage for the same one, and refuse
/// jobs without a notice period.
void end_outage_if_recovered(const std::string& home, Clock& clock);

}  // namespace daymark::cluster
