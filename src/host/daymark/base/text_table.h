// Prints tables for a terminal. Not available in the console's WebAssembly module.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace daymark {

enum class Align { left, right };

struct TextColumn {
  Align align = Align::left;
  std::size_t min_width = 0;
  std::optional<std::size_t> gap = std::nullopt;  ///< Overrides the table's gap before this column.
};

struct TextTableLayout {
  std::size_t indent = 0;  ///< Spaces at the start of each row.
  std::size_t gap = 2;     ///< Spaces between columns.
};

/// Each column is as wide as its widest cell, measured in terminal cells. Cells are sanitised, so
/// they may hold untrusted text. A heading is an ordinary row. No row ends in spaces.
class TextTable {
 public:
  /// Columns beyond those in `columns` are left-aligned.
  explicit TextTable(std::vector<TextColumn> columns = {}, TextTableLayout layout = {});

  /// Rows may differ in length. If the last cell of a row is left-aligned, it does not widen its
  /// column, so a short row can end with a long remark.
  void add_row(std::vector<std::string> cells);

  /// Adds text between rows, such as a subheading or an empty line. It is neither indented nor
  /// aligned. It is sanitised, but may contain line breaks.
  void add_line(const std::string& text);

  /// Returns all rows, each followed by a line break.
  [[nodiscard]] std::string str() const;

 private:
  struct Row {
    std::vector<std::string> cells;
    bool is_line = false;
  };

  [[nodiscard]] std::string format_row(const std::vector<std::string>& cells) const;

  std::vector<TextColumn> columns_;  ///< `min_width` grows as rows are added.
  TextTableLayout layout_;
  std::vector<Row> rows_;
};

}  // namespace daymark
