// Finds the time and the machine's power among the columns of a power log.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::usage::internal {

struct PowerColumn {
  std::size_t index = 0;
  double unit_watts = 1;
};

struct PowerColumns {
  std::size_t time = 0;
  std::optional<std::size_t> date;  ///< Set if the date has a column of its own.
  double unit_seconds = 1;          ///< The unit of a time that counts from the start.
  std::vector<PowerColumn> power;   ///< Their sum is the machine's power.
  std::vector<std::size_t> series;  ///< Columns that name a host or a sensor.
};

/// Returns nothing if `names` is not a header. `chosen` has the names or numbers (from 1) of the
/// power columns, or is empty. With `is_time_first`, the first column is the time whatever its
/// name is. Errors: errc::power_column and errc::power_energy, with the names in the detail.
[[nodiscard]] Outcome<std::optional<PowerColumns>> power_columns_in_header(
    std::span<const std::string_view> names, std::span<const std::string> chosen,
    bool is_time_first = false);

/// The columns of a log without a header, whose first row is `cells`. Errors: errc::power_column.
[[nodiscard]] Outcome<PowerColumns> power_columns_without_header(
    std::span<const std::string_view> cells, std::span<const std::string> chosen);

}  // namespace daymark::usage::internal
