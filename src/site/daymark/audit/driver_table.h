// Parses the table of controls and firmware messages in each release of NVIDIA's open driver.
// The format is described in data/audit/nvidia-driver/README.md.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::audit {

/// The maximum size of a table file.
inline constexpr std::size_t driver_table_max = 8UL << 20;

/// A control's cell is one of these callers, followed by the suffix if the firmware handles it.
inline constexpr std::array<std::string_view, 4> control_callers{"any", "admin", "kernel",
                                                                 "driver"};
inline constexpr std::string_view firmware_suffix = "+fw";

/// Kind, number and name together identify a row. All text is printable ASCII.
struct DriverRow {
  std::string kind;  ///< "control", "call" or "event".
  std::string number;
  std::string name;
  std::vector<std::string> cells;  ///< One for each release; empty if the release lacks the row.
};

struct DriverTable {
  std::vector<std::string> releases;  ///< At least one, in ascending order.
  std::vector<DriverRow> rows;
};

/// Errors: errc::audit_driver_table with `file`, the line number and the cause.
[[nodiscard]] Outcome<DriverTable> parse_driver_table(std::string_view text,
                                                      const std::string& file);

}  // namespace daymark::audit
