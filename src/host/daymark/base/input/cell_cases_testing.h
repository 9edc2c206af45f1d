// The cells that every reader of tables must understand alike.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace daymark::cell_cases {

/// Each is 2026-01-25T02:00:0N in UTC, where {} is N, if local time is eight hours ahead.
inline constexpr auto times = std::to_array<std::string_view>(
    {"2026-01-25T02:00:0{}Z", "2026-01-25T03:00:0{}+01:00", "2026-01-25 10:00:0{}",
     "2026/01/25 10:00:0{}.000", "2026012510000{}", "1/25/2026 10:00:0{} AM",
     "25/01/2026 10:00:0{}", "25.01.2026 10:00:0{}", "2026年1月25日 10:00:0{}",
     "Sun Jan 25 02:00:0{} UTC 2026"});
inline constexpr std::int64_t first_second = 1'769'306'400;

/// Each is 1250 in a table with semicolons.
inline constexpr auto numbers =
    std::to_array<std::string_view>({"1250", "1250.0", "1250,0", "1,250.00", "1.250,00", "1 250",
                                     "1.25E+03", " 1250 ", "１２５０"});

inline constexpr auto missing =
    std::to_array<std::string_view>({"", "N/A", "n/a", "[N/A]", "-", "NaN", "null"});

inline constexpr auto totals = std::to_array<std::string_view>(
    {"Total", "TOTAL:", "Grand total", "Sum", "Summe", "合计", "總計"});

}  // namespace daymark::cell_cases
