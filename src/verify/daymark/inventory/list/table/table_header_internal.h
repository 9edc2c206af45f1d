// Finds the headers in a text or sheet, which may contain titles and several tables.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "daymark/inventory/list/table/table_grid_internal.h"
#include "daymark/inventory/list/table/table_mapping.h"

namespace daymark::census::internal {

/// The separator is detected from this many rows.
inline constexpr std::size_t header_rows_max = 100;

/// A header and the rows below it.
struct TableExtent {
  std::size_t header = 0;  ///< The first row of the header.
  std::size_t begin = 0;   ///< The first row below the header. It equals `header` if there is none.
  std::size_t end = 0;
  /// The names of the columns. The two rows of a header are joined, as in "GPU SN".
  std::vector<std::string> names;
};

/// Returns the number of recognised column names, or 0 if the cells look like data.
[[nodiscard]] std::size_t header_score(const RowCells& cells);

/// Returns the index of a column by its name in any spelling or by "#3", or else `names.size()`.
[[nodiscard]] std::size_t find_named_column(std::span<const std::string> names,
                                            std::string_view wanted);

[[nodiscard]] std::optional<TableMapping> known_export_of(std::span<const std::string> names);

/// Returns the tables in their order. Rows above the first are titles, and a repeated header does
/// not begin another table. A row with all names of one of the `mappings` is a header.
[[nodiscard]] std::vector<TableExtent> find_tables(const TableGrid& grid,
                                                   std::span<const TableMapping> mappings);

/// Returns the one table whose header is in this line, or that has none if `line` is 0.
[[nodiscard]] TableExtent table_below(const TableGrid& grid, std::uint64_t line);

/// True if the first column has more names than any row.
[[nodiscard]] bool seems_transposed(const TableGrid& grid);

/// True if the row repeats a row of the table's header.
[[nodiscard]] bool repeats_header(const TableGrid& grid, const TableExtent& table, std::size_t row);

}  // namespace daymark::census::internal
