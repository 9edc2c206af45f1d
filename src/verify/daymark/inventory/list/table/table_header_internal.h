// Holds the cells of a text table or a sheet, without markup, and finds its headers. It may contain
// titles and several tables.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/phrase.h"
#include "daymark/inventory/list/table/table_mapping.h"
#include "daymark/workbook/sheets.h"

namespace daymark::census::internal {

using RowCells = std::vector<std::string_view>;

/// Matches the rules of Markdown and of database clients, and the fences around pasted text.
[[nodiscard]] inline bool is_rule_row(std::string_view characters) {
  return characters.find_first_not_of("-=+:|_~ ") == std::string_view::npos;
}

/// Blank lines are not rows. Rows and columns count from 0.
class TableGrid {
 public:
  /// Detects the separator. The failures have no subject. Errors: errc::csv_malformed.
  [[nodiscard]] static Outcome<TableGrid> of_text(std::string_view text);
  [[nodiscard]] static Outcome<TableGrid> of_sheet(workbook::Sheet sheet);

  /// Exchanges rows and columns. The line of a row is then the number of its column.
  [[nodiscard]] TableGrid transposed() const;

  [[nodiscard]] bool is_transposed() const { return is_transposed_; }

  /// The host that pdsh or clush named for the row, or nothing.
  [[nodiscard]] std::string_view host(std::size_t row) const {
    return line(row) <= hosts_.size() ? std::string_view(hosts_[line(row) - 1]) : "";
  }

  /// Empty for a text table.
  [[nodiscard]] const std::string& sheet() const { return sheet_; }

  [[nodiscard]] std::size_t size() const { return rows_.size(); }

  [[nodiscard]] std::uint64_t line(std::size_t row) const { return rows_[row].line; }

  /// The number of cells up to the last one that is not empty.
  [[nodiscard]] std::size_t width(std::size_t row) const { return rows_[row].width; }

  /// It includes empty cells at the end.
  [[nodiscard]] std::size_t width_in_file(std::size_t row) const { return rows_[row].all_cells; }

  /// A damaged row has one cell with the start of its text.
  [[nodiscard]] bool is_damaged(std::size_t row) const { return rows_[row].is_damaged; }

  /// It is empty for any column beyond the row's width.
  [[nodiscard]] std::string_view cell(std::size_t row, std::size_t column) const;
  [[nodiscard]] RowCells cells(std::size_t row) const;
  /// The number of cells that are not empty.
  [[nodiscard]] std::size_t filled(std::size_t row) const;
  /// The row's cells without anything between them, for a quick search.
  [[nodiscard]] std::string_view characters(std::size_t row) const;
  /// The row's filled cells, separated by commas, for messages.
  [[nodiscard]] std::string text(std::size_t row) const;

  /// True if the cell repeats the one above it because they are merged.
  [[nodiscard]] bool is_copy(std::size_t row, std::size_t column) const {
    return !sheet_.empty() && merged_.is_copy(line(row), column);
  }

  /// Returns a text such as "line 7 of sheet North".
  [[nodiscard]] Translated place(std::size_t row) const;

 private:
  struct Row {
    std::uint32_t line;
    std::uint32_t first_cell;
    std::uint32_t width;
    std::uint16_t all_cells;
    bool is_damaged;
  };

  struct Splitting;

  [[nodiscard]] static Splitting splitting_of(std::string_view text);
  [[nodiscard]] Outcome<void> load(std::string_view text, const Splitting& splitting);
  void add_row(std::uint64_t line, const RowCells& cells);

  std::string sheet_;
  workbook::MergedCells merged_;
  std::string characters_;
  std::vector<std::uint32_t> bounds_{0};  ///< Cell N is from bounds_[N] to bounds_[N + 1].
  std::vector<Row> rows_;
  std::vector<std::string> hosts_;  ///< By line.
  bool is_transposed_ = false;
};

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
