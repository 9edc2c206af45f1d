// Parses the state that a container runtime passes to its hooks, and the device settings in the
// bundle's config.json (OCI runtime specification 1.0).
//
// Container engines write these files, so a value that does not follow the specification is an
// error, reported with its path. Fields that don't concern devices are ignored.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::oci {

/// The device number of a character device.
struct DeviceId {
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  friend constexpr auto operator<=>(const DeviceId&, const DeviceId&) = default;
};

/// A cgroup device rule. If several rules match a device, the last one applies.
struct DeviceRule {
  bool allow = false;
  char type = 'a';                          ///< 'b' for block, 'c' for character, 'a' for both.
  std::optional<std::uint32_t> major = {};  // NOLINT(readability-redundant-member-init)
  std::optional<std::uint32_t> minor = {};  // NOLINT(readability-redundant-member-init)
  bool opens = true;                        ///< False if the rule only covers mknod.
};

struct OciState {
  std::string id;
  std::string bundle;  ///< The directory that contains config.json.
};

struct OciConfig {
  /// Empty if the engine does not control device access, as with rootless containers.
  std::vector<DeviceRule> rules = {};  // NOLINT(readability-redundant-member-init)
  /// The device files that the runtime creates.
  std::vector<DeviceId> nodes = {};  // NOLINT(readability-redundant-member-init)
  /// The host paths that it bind-mounts.
  std::vector<std::string> binds = {};                  // NOLINT(readability-redundant-member-init)
  std::map<std::string, std::string> annotations = {};  // NOLINT(readability-redundant-member-init)
  /// The GPUs that NVIDIA's hook will add, such as "all" or "0,1". They are not among the devices
  /// above. Empty if there is no such hook.
  std::string nvidia_devices = {};  // NOLINT(readability-redundant-member-init)
};

/// Errors: errc::json_malformed, with the position of the problem.
[[nodiscard]] Outcome<OciState> parse_oci_state(std::string_view text);

/// `file` is the subject of errors. Errors: errc::json_malformed, with the position of the problem.
[[nodiscard]] Outcome<OciConfig> parse_oci_config(std::string_view text, const std::string& file);

}  // namespace daymark::oci
