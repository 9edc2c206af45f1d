// What a container runtime tells its hooks, and what the bundle's config.json says that the
// container may use (OCI runtime specification 1.0).
//
// Engines write these files, so what has another form than the specification's is refused with its
// place; members that say nothing of devices are passed over.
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

/// The number of a character device.
struct DeviceId {
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  friend constexpr auto operator<=>(const DeviceId&, const DeviceId&) = default;
};

/// Who may open what. Of several rules for a device the last counts.
struct DeviceRule {
  bool allow = false;
  char type = 'a';                          ///< 'b' block, 'c' character, 'a' both
  std::optional<std::uint32_t> major = {};  // NOLINT(readability-redundant-member-init)
  std::optional<std::uint32_t> minor = {};  // NOLINT(readability-redundant-member-init)
  bool opens = true;                        ///< reading or writing; false: mknod alone
};

struct OciState {
  std::string id;
  std::string bundle;  ///< folder of config.json
};

struct OciConfig {
  /// Empty: the engine has no say over devices, as without root.
  std::vector<DeviceRule> rules = {};  // NOLINT(readability-redundant-member-init)
  /// Device files that the runtime makes.
  std::vector<DeviceId> nodes = {};  // NOLINT(readability-redundant-member-init)
  /// Paths of the host that it mounts.
  std::vector<std::string> binds = {};                  // NOLINT(readability-redundant-member-init)
  std::map<std::string, std::string> annotations = {};  // NOLINT(readability-redundant-member-init)
  /// What NVIDIA's own hook adds where this file does not say so: "all", "0,1"; else empty.
  std::string nvidia_devices = {};  // NOLINT(readability-redundant-member-init)
};

/// Errors: errc::json_malformed with the place.
[[nodiscard]] Outcome<OciState> parse_oci_state(std::string_view text);

/// `file` names it in errors. Errors: errc::json_malformed with the place.
[[nodiscard]] Outcome<OciConfig> parse_oci_config(std::string_view text, const std::string& file);

}  // namespace daymark::oci
