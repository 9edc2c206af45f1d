// Tables that people made, read by the names of their columns: in any order and letter case, beside
// others that nobody asked for, below a title. Form and encoding are those of TableReader.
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

/// A column by all names that it goes by, in small letters; the first is Daymark's.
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

  /// Goes to the next row that is not blank; false behind the last one. Errors:
  /// errc::csv_malformed for a row with more or fewer cells than the header, that holds totals, or
  /// that is not UTF-8.
  [[nodiscard]] Outcome<bool> next();

  /// Of the row, without the white space around it; empty where the table has no such column.
  [[nodiscard]] std::string_view cell(std::size_t column) const;
  /// As people and their programs write numbers: 1e+05; "1,5" where commas don't stand between
  /// cells. None for whatever is no finite number.
  /// `unit` may stand behind it.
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
