#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "daymark/workbook/errors.h"
#include "daymark/workbook/sheet_internal.h"
#include "daymark/workbook/sheets.h"
#include "daymark/workbook/workbook.h"

namespace daymark::workbook {

namespace {

constexpr std::uint32_t rows_most = 1'048'576;
constexpr std::uint32_t columns_most = 16'384;

void append_cell(std::string& out, std::string_view text) {
  if (text.find_first_of("\",;\t|") == std::string_view::npos) {
    out += text;
    return;
  }
  out += '"';
  for (const char c : text)
    out.append(c == '"' ? 2 : 1, c);
  out += '"';
}

}  // namespace

std::optional<CellPlace> parse_place(std::string_view text) {
  CellPlace out;
  std::size_t letters = 0;
  for (; letters < text.size() && text[letters] >= 'A' && text[letters] <= 'Z'; ++letters) {
    out.column = out.column * 26 + static_cast<std::uint32_t>(text[letters] - 'A' + 1);
    if (out.column > columns_most) return std::nullopt;
  }
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data() + letters, end, out.row);
  const bool is_place = error == std::errc{} && stop == end && letters > 0 && out.row > 0;
  if (!is_place || out.row > rows_most) return std::nullopt;
  return CellPlace{out.row - 1, out.column - 1};
}

Texts::Span Texts::keep(std::string_view text) {
  const Span out{static_cast<std::uint32_t>(block_.size()),
                 static_cast<std::uint32_t>(text.size())};
  block_ += text;
  const auto is_break = [](char c) { return c == '\n' || c == '\r'; };
  std::replace_if(block_.begin() + out.offset, block_.end(), is_break, ' ');
  return out;
}

void Grid::put(CellPlace place, Texts::Span text) {
  const bool is_blank = texts_.view(text).find_first_not_of(" \t") == std::string_view::npos;
  if (!is_blank) cells_.push_back({place, text});
}

void Grid::merge(CellPlace first, CellPlace last) {
  const bool is_ordered = last.row >= first.row && last.column >= first.column;
  if (is_ordered && last != first) merged_.push_back({first, last});
}

void Grid::fill_merged() {
  if (cells_.empty()) return;
  const std::uint32_t end = cells_.back().place.row;
  const std::size_t written = cells_.size();
  for (const Merge& one : merged_) {
    const auto sorted = std::span(cells_).first(written);
    const auto found = std::ranges::lower_bound(sorted, one.first, {}, &GridCell::place);
    if (found == sorted.end() || found->place != one.first) continue;
    const Texts::Span text = found->text;
    const std::uint32_t last = std::min(one.last.row, end);
    for (std::uint32_t row = one.first.row + 1; row <= last; ++row)
      cells_.push_back({{row, one.first.column}, text});
    if (cells_.size() > cells_max) return;
  }
}

void Grid::sort_cells() {
  if (!std::ranges::is_sorted(cells_, {}, &GridCell::place))
    std::ranges::stable_sort(cells_, {}, &GridCell::place);
  const auto again = std::ranges::unique(cells_, {}, &GridCell::place);
  cells_.erase(again.begin(), again.end());
}

std::uint32_t Grid::columns() const {
  std::uint32_t out = 2;
  for (const GridCell& cell : cells_)
    out = std::max(out, cell.place.column + 1);
  return out;
}

Result<std::string> Grid::to_csv() {
  sort_cells();
  fill_merged();
  if (cells_.size() > cells_max) return fail(errc::workbook_size);
  sort_cells();
  const std::uint32_t width = columns();
  std::string out;
  std::uint32_t row = 0;
  for (auto cell = cells_.begin(); cell != cells_.end() && out.size() <= table_max;) {
    out.append(cell->place.row - row, '\n');
    row = cell->place.row;
    std::uint32_t column = 0;
    for (; cell != cells_.end() && cell->place.row == row; ++cell) {
      out.append(cell->place.column - column, ',');
      column = cell->place.column;
      append_cell(out, texts_.view(cell->text));
    }
    out.append(width - 1 - column, ',');
  }
  if (out.size() > table_max) return fail(errc::workbook_size);
  out += '\n';
  return out;
}

Result<MergedCells> Grid::merged_cells() const {
  const std::uint32_t width = columns();
  std::vector<MergedRange> ranges;
  std::size_t entries = 0;
  for (const Merge& one : merged_) {
    if (one.first.column >= width) continue;
    const std::uint32_t last_column = std::min(one.last.column, width - 1);
    entries += last_column - one.first.column + 1;
    ranges.push_back({one.first.row + 1, one.last.row + 1, one.first.column, last_column});
  }
  if (entries > cells_max) return fail(errc::workbook_size);
  return MergedCells(std::move(ranges));
}

MergedCells::MergedCells(std::vector<MergedRange> ranges) : ranges_(std::move(ranges)) {
  for (std::uint32_t i = 0; i < ranges_.size(); ++i) {
    const MergedRange& range = ranges_[i];
    for (std::uint32_t column = range.first_column; column <= range.last_column; ++column)
      entries_.push_back({column, range.first_line, i});
  }
  std::ranges::sort(entries_, {}, [](Entry one) { return std::pair(one.column, one.first_line); });
}

const MergedRange* MergedCells::find(std::uint64_t line, std::size_t column) const {
  auto entry = std::ranges::partition_point(entries_, [&](Entry one) {
    return one.column < column || (one.column == column && one.first_line <= line);
  });
  if (entry == entries_.begin()) return nullptr;
  --entry;
  const MergedRange& range = ranges_[entry->range];
  return entry->column == column && line <= range.last_line ? &range : nullptr;
}

bool MergedCells::is_copy(std::uint64_t line, std::size_t column) const {
  const MergedRange* const range = find(line, column);
  return range != nullptr && line > range->first_line;
}

}  // namespace daymark::workbook
