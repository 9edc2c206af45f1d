#include <algorithm>
#include <charconv>
#include <cmath>

#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry_values_internal.h"

namespace daymark::usage::internal {

std::optional<unsigned> gpu_index_in(std::string_view cell) {
  if (!cell.empty() && cell.front() > '9') {
    for (const std::string_view prefix : {"gpu", "card", "nvidia", "npu"}) {
      if (starts_with_ignore_case(cell, prefix)) cell = trim(cell.substr(prefix.size()), " _-:[]");
    }
  }
  // A spreadsheet may write 3 as "3.0", "3,0" or "3E+00".
  double number = 0;
  const char* const last = std::to_address(cell.end());
  const auto [end, error] = std::from_chars(std::to_address(cell.begin()), last, number);
  const bool is_complete = end == last || (*end == ',' && trim({end + 1, last}, "0").empty());
  const bool is_index = number >= 0 && number <= telemetry_gpu_max && number == std::floor(number);
  if (error != std::errc{} || !is_complete || !is_index) return std::nullopt;
  return static_cast<unsigned>(number);
}

CellValue measure_cell(NumberParser& numbers, std::string_view cell, const ColumnUse& column) {
  const double scale = column.quantity == tensor ? 100 : 1;
  CellValue out = numbers.measure(cell, {dimension_of(column.quantity), column.unit_worth * scale});
  out.value /= scale;
  if (column.may_be_share && out.value <= 1 && !cell.contains('%')) out.value *= 100;
  return out;
}

}  // namespace daymark::usage::internal
