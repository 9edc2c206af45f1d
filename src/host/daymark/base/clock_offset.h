// The content of a simulated clock's file (--clock-file).
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "daymark/base/units.h"

namespace daymark {

inline constexpr std::size_t clock_file_bytes_max = 4096;
/// How far `daymark simulate clock advance` moves a clock ahead at most.
inline constexpr Millis clock_offset_max = days(365'250);

/// Parses a whole number of milliseconds, with an optional sign and white space around it.
[[nodiscard]] std::optional<Millis> parse_clock_offset(std::string_view text);

}  // namespace daymark
