#include "daymark/base/input/named_table.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"

namespace daymark {

namespace {

constexpr int title_lines_max = 20;
constexpr std::size_t shown_max = 40;

/// "Min RTT ms" is min_rtt_ms.
std::string column_name(std::string_view text) {
  std::string out = ascii_lower(text);
  std::ranges::replace(out, ' ', '_');
  return out;
}

/// A value as a message shows it.
std::string shown(std::string_view cell) {
  if (!is_valid_utf8(cell)) return "the text is not UTF-8; save the table as CSV UTF-8";
  std::string out(utf8_prefix(cell, shown_max));
  std::ranges::replace(out, '\n', ' ');
  return fmt::format("\"{}{}\"", out, out.size() < cell.size() ? "…" : "");
}

}  // namespace

NamedTable::NamedTable(std::string_view text, std::string subject)
    : input_(std::span<const char>(text)), reader_(input_), subject_(std::move(subject)) {}

bool NamedTable::names_all(const std::vector<std::string_view>& cells) {
  std::vector<std::string> found;
  std::ranges::transform(cells, std::back_inserter(found), column_name);
  places_.assign(columns_.size(), std::nullopt);
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    const auto place = std::ranges::find_if(found, [&](const std::string& name) {
      return std::ranges::find(columns_[i].names, name) != columns_[i].names.end();
    });
    if (place != found.end()) places_[i] = static_cast<std::size_t>(place - found.begin());
    if (!places_[i] && columns_[i].is_needed) return false;
  }
  return true;
}

Failure NamedTable::missing(const std::string& first) const {
  std::string wanted;
  for (const Column& column : columns_)
    if (column.is_needed) wanted += (wanted.empty() ? "" : ", ") + std::string(column.names[0]);
  return {
      errc::csv_malformed, subject_,
      fmt::format("no header line has the columns {}; the first line is {}", wanted, shown(first))};
}

Outcome<bool> NamedTable::read_row() {
  const Result<bool> read = reader_.next(cells_);
  if (read || read.error().code != errc::csv_malformed) return about(read, subject_);
  const std::string_view cause = reader_.is_quote_open()
                                     ? "a quoted cell has no closing quote"
                                     : "longer than 64 KiB; check that the file is a table";
  return std::unexpected(
      Failure(read.error(), subject_, fmt::format("line {}: {}", reader_.line(), cause)));
}

Outcome<void> NamedTable::open(std::vector<Column> columns) {
  columns_ = std::move(columns);
  std::string first;
  for (int line = 0; line < title_lines_max; ++line) {
    DAYMARK_TRY(const bool more, read_row());
    if (!more) break;
    if (line == 0) first = fmt::format("{}", fmt::join(cells_, ","));
    if (names_all(cells_)) {
      width_ = cells_.size();
      return {};
    }
    reader_.forget_separator();
  }
  return std::unexpected(missing(first));
}

Outcome<bool> NamedTable::next() {
  DAYMARK_TRY(const bool more, read_row());
  if (!more) return false;
  // Spreadsheets fill rows up with empty cells.
  while (cells_.size() > width_ && cells_.back().empty())
    cells_.pop_back();
  ++rows_;
  if (cells_.size() != width_) {
    return refuse(errc::csv_malformed, subject_,
                  fmt::format("line {} has {} cells, but the header has {}", reader_.line(),
                              cells_.size(), width_));
  }
  if (is_total_label(cells_.front())) {
    return refuse(errc::csv_malformed, subject_,
                  fmt::format("line {} contains a total ({}); delete that line", reader_.line(),
                              shown(cells_.front())));
  }
  const auto other = std::ranges::find_if_not(cells_, is_valid_utf8);
  if (other == cells_.end()) return true;
  return refuse(errc::csv_malformed, subject_,
                fmt::format("line {}: {}", reader_.line(), shown(*other)));
}

std::string_view NamedTable::cell(std::size_t column) const {
  const std::optional<std::size_t>& place = places_.at(column);
  return place ? cells_.at(*place) : std::string_view();
}

bool NamedTable::has_other_values() const {
  for (std::size_t i = 0; i < cells_.size(); ++i)
    if (!cells_[i].empty() && std::ranges::count(places_, std::optional(i)) == 0) return true;
  return false;
}

std::optional<double> NamedTable::number(std::size_t column, std::string_view unit) const {
  std::string_view written = cell(column);
  if (!unit.empty() && written.ends_with(unit)) {
    written.remove_suffix(unit.size());
    written = trimmed(written);
  }
  // Coordinates and round trips have no thousands, so a comma is a decimal mark.
  const std::optional<NumberWithUnit> out = NumberParser(';').read(written);
  return out && out->unit.empty() ? std::optional(out->number) : std::nullopt;
}

std::unexpected<Failure> NamedTable::wrong(Errc code, FieldId field, std::size_t column) const {
  const Error error{code, field, static_cast<std::uint32_t>(reader_.offset())};
  const std::string_view name = columns_.at(column).names[0];
  return std::unexpected(
      Failure(error, subject_,
              fmt::format("line {}, column {}: {}", reader_.line(), name, shown(cell(column)))));
}

}  // namespace daymark
