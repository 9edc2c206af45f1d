// Cells of telemetry as recorders write them: numbers with units, marks for "no value", and times.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/units.h"

namespace daymark::usage::internal {

/// What a cell says. `missing`: there was no value. `wrong`: neither a value nor such a mark.
enum class CellKind : unsigned char { value, missing, wrong };

struct Cell {
  CellKind kind = CellKind::missing;
  double value = 0;
};

/// What a unit is worth in that of its column (W, J, MHz, MiB, s, a share of 100): "mW" is 0.001;
/// none for one that is unknown. An empty unit is 1.
[[nodiscard]] std::optional<double> worth_of(std::string_view unit);

/// "400.25 W", "97 %", "[N/A]". `unit_worth` is that of the column's header, for cells that bring
/// no unit. With `comma` "400,25" is a number.
[[nodiscard]] Cell read_number(std::string_view text, double unit_worth, bool comma);

struct ReadTime {
  double seconds = 0;
  bool is_date = false;  ///< seconds since 1970, not since the start of a recording
};

/// A count of seconds, milliseconds, microseconds or nanoseconds since 1970, told by its size.
[[nodiscard]] double seconds_since_1970(double count);
[[nodiscard]] UnixMillis unix_time_of(double count);

/// Seconds, milliseconds to nanoseconds since 1970, or a date with its time: "2026/01/05
/// 10:00:00.12", RFC 3339, "05.01.2026 10:00". None where it can't be told, as with 05/01/2026.
[[nodiscard]] std::optional<ReadTime> read_time(std::string_view text);

}  // namespace daymark::usage::internal
