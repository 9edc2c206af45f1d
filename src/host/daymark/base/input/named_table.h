// Reads hand-made tables by their column names. Columns may be in any order and letter case, other
// columns are ignored, and a title may precede the header. TableReader defines the format and
// encoding.
//
//   NamedTable table(text, "nodes.csv");
//   DAYMARK_CHECK(table.open({{"id"}, {"lat", "latitude"}}));
//   while (true) { DAYMARK_TRY(const bool more, table.next()); … table.number(1) … }
#pragma once

#include <cstdint>
#include <optional>
#include <spanstream>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/input/table_reader.h"

namespace daymark {

/// All accepted names of a column, in lower case. The first is the one that Daymark uses.
struct Column {
  std::vector<std::string_view> names;
  bool is_needed = true;
};

/// Holds one row at a time. Not thread-safe. `text` must outlive it.
class NamedTable {
 public:
  NamedTable(std::string_view text, std::string subject);

  /// Finds the line that names all needed columns, among the first twenty. Errors:
  /// errc::csv_malformed with the columns that are missing.
  [[nodiscard]] Outcome<void> open(std::vector<Column> columns);

  /// Moves to the next row that is not blank, or returns false at the end. Errors:
  /// errc::csv_malformed for a row that has more or fewer cells than the header, contains totals,
  /// or is not UTF-8.
  [[nodiscard]] Outcome<bool> next();

  /// The trimmed cell in the current row. It is empty if the table has no such column.
  [[nodiscard]] std::string_view cell(std::size_t column) const;
  /// Parses a finite number such as "1e+05", or "1,5" if the separator is not a comma. `unit` may
  /// follow it. Anything else has no result.
  [[nodiscard]] std::optional<double> number(std::size_t column, std::string_view unit = {}) const;

  [[nodiscard]] const std::string& subject() const { return subject_; }

  /// The number of the row's line, from 1.
  [[nodiscard]] std::uint64_t line() const { return reader_.line(); }

  /// True if this row has a value in a column that open() was not given.
  [[nodiscard]] bool has_other_values() const;

  /// Rows read so far.
  [[nodiscard]] std::uint64_t rows() const { return rows_; }

  /// An error about a cell of this row, with its line, column and value.
  [[nodiscard]] std::unexpected<Failure> wrong(Errc code, FieldId field, std::size_t column) const;

 private:
  [[nodiscard]] Outcome<bool> read_row();
  [[nodiscard]] bool names_all(const std::vector<std::string_view>& cells);
  [[nodiscard]] Failure missing(const std::string& first) const;

  std::ispanstream input_;
  TableReader reader_;
  std::string subject_;
  std::vector<Column> columns_;
  std::vector<std::optional<std::size_t>> places_;  ///< of the columns in a row
  std::size_t width_ = 0;
  std::vector<std::string_view> cells_;
  std::uint64_t rows_ = 0;
};

}  // namespace daymark
