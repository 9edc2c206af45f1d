// Turns the options of `daymark up` into an installation. The first start creates it or joins a
// fleet. Later starts check that the options still agree with it.
#pragma once

#include <functional>
#include <string>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpus/gpu_survey.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// An empty value means that the option was not given.
struct SetupOptions {
  std::string listen;    ///< HOST:PORT
  std::string chips;     ///< As for choose_chips.
  std::string location;  ///< LAT,LON
  std::string parties;   ///< A directory of public keys. If empty, all keys are generated here.
  std::string join;      ///< A join token, or a file that contains one.
  std::string role = "host";  ///< Or services, separated by commas.
  Language language = Language::english;
  bool owner_controlled = false;  ///< --profile owner-controlled
  unsigned edition = 0;           ///< --edition
  bool is_service = false;  ///< A service waits for GPUs instead of simulating them or failing.
  /// It is called at most once, and only on a GPU host. The default finds nothing.
  std::function<GpuSurvey()> survey = [] { return GpuSurvey{}; };
  bool metering_only = false;  ///< --profile metering
  std::string advertise = {};  ///< As for set_advertised.
  std::string tls_ca = {};     ///< As for read_ca_option.
  std::string log_origin = {};
};

struct OpenedInstallation {
  Settings settings;
  GpuSurvey survey;
  bool has_adopted = false;  ///< Real GPUs have just replaced simulated ones.
  bool is_new = false;       ///< This start has created it.
};

/// Creates the installation if necessary, and updates its list of GPUs (gpu_update.h). Errors:
/// errc::installation_other if an option contradicts the existing installation, errc::usage_wrong,
/// errc::installation_port, those of create_installation and join_fleet. At an interactive first
/// start, the survey's first problem is an error if no GPU was found.
[[nodiscard]] Outcome<OpenedInstallation> open_or_create(const Directory& directory,
                                                         const SetupOptions& options,
                                                         UnixMillis now, Random& random);

}  // namespace daymark::installation
