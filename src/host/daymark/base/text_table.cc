#include "daymark/base/text_table.h"

#include <algorithm>
#include <utility>

#include "daymark/base/text.h"
#include "daymark/base/text_width.h"

namespace daymark {

TextTable::TextTable(std::vector<TextColumn> columns, TextTableLayout layout)
    : columns_(std::move(columns)), layout_(layout) {}

void TextTable::add_row(std::vector<std::string> cells) {
  if (columns_.size() < cells.size()) columns_.resize(cells.size());
  for (std::size_t i = 0; i < cells.size(); ++i) {
    cells[i] = sanitise(cells[i]);
    TextColumn& column = columns_[i];
    if (i + 1 == cells.size() && column.align == Align::left) break;
    column.min_width = std::max(column.min_width, display_width(cells[i]));
  }
  rows_.push_back({std::move(cells), false});
}

void TextTable::add_line(const std::string& text) {
  rows_.push_back({{sanitise(text, {.keep = "\n"})}, true});
}

std::string TextTable::format_row(const std::vector<std::string>& cells) const {
  std::string out(layout_.indent, ' ');
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const TextColumn& column = columns_[i];
    if (i > 0) out.append(column.gap.value_or(layout_.gap), ' ');
    out += column.align == Align::left ? pad_right(cells[i], column.min_width)
                                       : pad_left(cells[i], column.min_width);
  }
  return std::string(trim_right(out, " "));
}

std::string TextTable::str() const {
  std::string out;
  for (const Row& row : rows_) {
    out += row.is_line ? row.cells.front() : format_row(row.cells);
    out += '\n';
  }
  return out;
}

}  // namespace daymark
