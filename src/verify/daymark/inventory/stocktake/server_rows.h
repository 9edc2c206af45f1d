// Servers in the auditor's list. A server with eight accelerators is eight rows whose serial is
// "SERVER:" and its chassis serial, so the challenge commits to it as to any other row.
#pragma once

#include <string>
#include <string_view>

namespace daymark::stocktake {

inline constexpr std::string_view server_row_prefix = "SERVER:";

/// `chassis` is as normal_serial gives it.
[[nodiscard]] inline std::string server_row(std::string_view chassis) {
  return std::string(server_row_prefix).append(chassis);
}

/// Empty for the row of a single accelerator.
[[nodiscard]] inline std::string_view chassis_of(std::string_view row) {
  return row.starts_with(server_row_prefix) ? row.substr(server_row_prefix.size()) : "";
}

}  // namespace daymark::stocktake
