// Tables of the catalogue, in the forms of base/input/named_table.h.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::catalog {

/// One line of a table, its cells in the order of the header that was asked for.
struct TableRow {
  std::vector<std::string> cells;
  std::size_t line = 0;  // where it starts, from 1
};

inline constexpr std::size_t max_table_rows = 10'000;
inline constexpr std::size_t max_cell_bytes = 1000;

/// Reads a table that has the columns that `header` names, separated by commas. Errors, with line
/// and value in the detail: errc::csv_malformed, errc::catalog_size.
[[nodiscard]] Outcome<std::vector<TableRow>> parse_table(std::string_view text,
                                                         std::string_view header,
                                                         const std::string& subject);

/// The number in a cell, 1229, 1.229e3 or 49,2; nothing if the cell is empty, for unknown is not
/// zero. From 0 to 1e12. Errors: errc::number_malformed, also for 2,039, which is one of two.
[[nodiscard]] Result<std::optional<double>> figure_in(std::string_view cell);

}  // namespace daymark::catalog
