// Represents servers in the auditor's list. A server with eight GPUs becomes eight rows whose
// serial is "SERVER:" followed by the chassis serial, so the challenge commits to them like any
// other row.
#pragma once

#include <string>
#include <string_view>

namespace daymark::stocktake {

inline constexpr std::string_view server_row_prefix = "SERVER:";

/// `chassis` must be normalised with normal_serial.
[[nodiscard]] inline std::string server_row(std::string_view chassis) {
  return std::string(server_row_prefix).append(chassis);
}

/// Returns an empty string for the row of a single GPU.
[[nodiscard]] inline std::string_view chassis_of(std::string_view row) {
  return row.starts_with(server_row_prefix) ? row.substr(server_row_prefix.size()) : "";
}

}  // namespace daymark::stocktake
