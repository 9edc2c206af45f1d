// What the device gate does with the jobs of a machine: gate.json in the installation's folder.
//
//   {
//     "permit": "1h",
//     "ask": true, "drain": "5m", "freeze": true, "kill_after": "30m",
//     "services": {"train.service": 8, "notebook-*.service": 1},
//     "programs": ["/etc/daymark/programs.cbor"],
//     "always": ["dcgm-exporter.service"]
//   }
//
// Every member may be missing.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::permits {

/// Control groups that are jobs though no scheduler made them.
struct ServiceRule {
  std::string pattern;  ///< of the group's name, as a shell matches names of files
  std::uint32_t chips = 1;
};

/// What becomes of work whose permit ended. Each step can be left out.
struct EndingRules {
  bool ask = true;                     ///< its processes are sent SIGUSR1, where they catch it
  Millis drain = minutes(5);           ///< from then on until the next step
  bool freeze = true;                  ///< halts it until it has a permit again
  std::optional<Millis> kill_after{};  ///< so long after the drain; none: never
};

struct PermitSettings {
  /// How long a permit is asked for. It is renewed at half of it, and so long the gate stays as it
  /// is when nobody renews.
  Millis permit = hours(1);
  EndingRules ending;
  std::vector<ServiceRule> services = {};  // NOLINT(readability-redundant-member-init)
  /// Lists of approved programs, where licences or policies ask for them.
  std::vector<std::string> programs = {};  // NOLINT(readability-redundant-member-init)
  /// Patterns of groups, and of pods as NAMESPACE/NAME, that get a permit without a chip: what
  /// watches over accelerators.
  std::vector<std::string> always = {};  // NOLINT(readability-redundant-member-init)
};

/// Those that the settings name, Daymark's own service, what vendors install to keep
/// accelerators running, and schedulers.
[[nodiscard]] std::vector<std::string> all_keepers(const PermitSettings& settings);

/// Errors: errc::permits_settings with the member and what it must be; errc::json_malformed.
[[nodiscard]] Outcome<PermitSettings> parse_gate_settings(const std::string& text,
                                                          const std::string& file);

/// Those of a file; the usual ones where it is missing. Errors: as above, and of reading.
[[nodiscard]] Outcome<PermitSettings> read_gate_settings(const std::string& file);

}  // namespace daymark::permits
