// The settings of `gate enforce`, from gate.json in the installation's directory.
//
//   {
//     "permit": "1h",
//     "ask": true, "drain": "5m", "freeze": true, "kill_after": "30m",
//     "services": {"train.service": 8, "notebook-*.service": 1},
//     "programs": ["/etc/daymark/programs.cbor"],
//     "always": ["exporter.service"],
//     "kubelet": "/var/lib/kubelet"
//   }
//
// All fields are optional.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/gate/stop_policy.h"

namespace daymark::permits {

/// Treats matching cgroups as jobs, although no scheduler created them.
struct ServiceRule {
  std::string pattern;  ///< A shell pattern for the cgroup's name.
  std::uint32_t chips = 1;
};

struct PermitSettings {
  /// The requested permit lifetime. Permits are renewed halfway through, and they stay valid for
  /// the rest of it if renewal stops.
  Millis permit = hours(1);
  gate::StopPolicy ending;
  std::vector<ServiceRule> services = {};  // NOLINT(readability-redundant-member-init)
  /// Lists of approved programs, for licences or policies that require them.
  std::vector<std::string> programs = {};  // NOLINT(readability-redundant-member-init)
  /// Patterns for system services, such as GPU monitors, which are permitted without taking a GPU.
  /// They match cgroup names, and pods as NAMESPACE/NAME.
  std::vector<std::string> always = {};      // NOLINT(readability-redundant-member-init)
  std::string kubelet = "/var/lib/kubelet";  ///< The kubelet's root directory.
};

/// The patterns of all system services: those in `always`, Daymark's own services, the vendors' GPU
/// daemons, and schedulers.
[[nodiscard]] std::vector<std::string> system_service_patterns(const PermitSettings& settings);

/// Errors: errc::permits_settings, which names the field and the expected value;
/// errc::json_malformed.
[[nodiscard]] Outcome<PermitSettings> parse_gate_settings(const std::string& text,
                                                          const std::string& file);

/// Returns the defaults if the file does not exist. Errors: as above, and read errors.
[[nodiscard]] Outcome<PermitSettings> read_gate_settings(const std::string& file);

// Names from version 0.2.
using EndingRules = gate::StopPolicy;

[[nodiscard]] inline std::vector<std::string> all_keepers(const PermitSettings& settings) {
  return system_service_patterns(settings);
}

}  // namespace daymark::permits
