#include "daymark/base/input/table_reader.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <limits>
#include <optional>
#include <span>
#include <utility>

#include "daymark/base/errors.h"
#include "daymark/base/input/utf16.h"

namespace daymark {

namespace {

bool is_table_blank(char c) {
  return c == ' ' || (c >= '\t' && c <= '\r');
}

/// Tools that separate cells with bars do not quote them, so a quote is an ordinary character.
constexpr char bar = '|';

/// Returns the most frequent separator outside quotes, or a space if there is none. If a comma ties
/// with another separator, it is taken to be a decimal mark.
char separator_of(std::string_view line) {
  constexpr std::array<char, 4> known{';', '\t', bar, ','};
  std::array<std::size_t, known.size()> counts{};
  bool quoted = false;
  for (const char c : line) {
    if (c == '"') quoted = !quoted;
    const auto found = std::ranges::find(known, c);
    if (!quoted && found != known.end())
      ++counts.at(static_cast<std::size_t>(found - known.begin()));
  }
  const auto most = std::ranges::max_element(counts);
  if (*most == 0) return ' ';
  return known.at(static_cast<std::size_t>(most - counts.begin()));
}

struct QuoteScan {
  bool ends_inside = false;  ///< The line ends inside a quoted cell.
  /// Text follows a closing quote, so that quote probably opens a cell of another row.
  bool has_stray_text = false;
};

/// `inside` is true if the line begins in a quoted cell. A quote within a cell, such as an inch
/// mark, opens nothing. While the separator is unknown (NUL), every possible separator counts.
QuoteScan scan_quotes(std::string_view line, char separator, bool inside) {
  if (!line.contains('"') || separator == bar) return {inside};
  const std::string_view separators = separator == '\0' ? ",;\t|" : std::string_view(&separator, 1);
  bool at_start = true;
  bool has_stray_text = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    const char following = at + 1 < line.size() ? line[at + 1] : ' ';
    if (inside && c == '"' && following == '"') {
      ++at;
    } else if (c == '"') {
      has_stray_text |= inside && !separators.contains(following) && !is_table_blank(following);
      inside = !inside && at_start;
      at_start = false;
    } else if (!inside) {
      at_start = separators.contains(c) || (at_start && is_table_blank(c));
    }
  }
  return {inside, has_stray_text};
}

/// Removes a quoted cell from the front of `rest`, and unescapes its doubled quotes in place.
/// Returns false if it has no closing quote.
bool take_quoted(std::span<char>& rest, std::string_view& cell) {
  std::size_t to = 0;
  for (std::size_t at = 1; at < rest.size(); ++at) {
    if (rest[at] != '"') {
      rest[to++] = rest[at];
    } else if (at + 1 < rest.size() && rest[at + 1] == '"') {
      rest[to++] = rest[at++];
    } else {
      cell = trimmed({rest.data(), to});
      rest = rest.subspan(at + 1);
      return true;
    }
  }
  return false;
}

std::string_view take_plain(std::span<char>& rest, char separator) {
  const auto end = static_cast<std::size_t>(std::ranges::find(rest, separator) - rest.begin());
  const std::string_view cell = trimmed({rest.data(), end});
  rest = rest.subspan(end);
  return cell;
}

std::string_view take_between_bars(std::span<char>& rest) {
  const std::string_view cell = take_plain(rest, bar);
  const bool is_quoted = cell.size() > 1 && cell.starts_with('"') && cell.ends_with('"');
  return is_quoted ? cell.substr(1, cell.size() - 2) : cell;
}

/// "sep=;", which Excel reads and writes above the header; NUL for any other line.
char stated_separator(std::string_view line) {
  constexpr std::string_view name = "sep=";
  line = trimmed(line);
  return line.size() == name.size() + 1 && line.starts_with(name) ? line.back() : '\0';
}

void drop_spaces(std::span<char>& rest, char separator) {
  const bool are_columns = separator == ' ';
  while (!rest.empty() && (are_columns || rest.front() != separator) &&
         is_table_blank(rest.front()))
    rest = rest.subspan(1);
}

/// Returns nothing if a quoted cell has no closing quote.
std::optional<std::string_view> take_cell(std::span<char>& rest, char separator) {
  if (separator == bar) return take_between_bars(rest);
  if (rest.empty() || rest.front() != '"') return take_plain(rest, separator);
  std::string_view cell;
  if (!take_quoted(rest, cell)) return std::nullopt;
  (void)take_plain(rest, separator);
  return cell;
}

}  // namespace

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && is_table_blank(text.front()))
    text.remove_prefix(1);
  while (!text.empty() && is_table_blank(text.back()))
    text.remove_suffix(1);
  return text;
}

TableReader::TableReader(std::istream& input) : input_(input), buffer_(table_line_max + 1, '\0') {}

/// Consumes the byte order mark of UTF-16. read_line() removes that of UTF-8.
void TableReader::find_encoding() {
  const int first = input_.peek();
  if (first != 0xFF && first != 0xFE) return;
  std::array<char, 2> mark{};
  input_.read(mark.data(), mark.size());
  next_offset_ = mark.size();
  utf16_order_ = first == 0xFF ? std::endian::little : std::endian::big;
}

/// Reads one byte, or two in UTF-16.
bool TableReader::read_unit(std::string& bytes) {
  bytes = std::exchange(carried_, {});
  if (!bytes.empty()) return true;
  bytes.resize(utf16_order_ ? 2 : 1);
  return static_cast<bool>(input_.read(bytes.data(), std::ssize(bytes)));
}

bool TableReader::is_unit(std::string_view unit, char c) const {
  return utf16_order_ ? utf16_unit(unit, 0, *utf16_order_) == static_cast<char32_t>(c)
                      : unit.front() == c;
}

bool TableReader::line_feed_follows() {
  if (!utf16_order_) return input_.peek() == '\n';
  std::string following;
  if (read_unit(following)) carried_ = following;
  return !carried_.empty() && is_unit(carried_, '\n');
}

/// This slower way reads UTF-16, and the first line, which shows whether lines end in CR alone.
bool TableReader::read_by_units(Line& line) {
  line.text.clear();
  line.has_end = false;
  std::string unit;
  while (!line.has_end && read_unit(unit)) {
    next_offset_ += unit.size();
    if (line_end_ == '\0' && is_unit(unit, '\n')) line_end_ = '\n';
    if (line_end_ == '\0' && is_unit(unit, '\r') && !line_feed_follows()) line_end_ = '\r';
    line.has_end = line_end_ != '\0' && is_unit(unit, line_end_);
    if (line.has_end) break;
    if (line.text.size() <= table_line_max * unit.size()) {
      line.text += unit;
    } else if (!skips_damage_) {
      break;
    }
  }
  if (utf16_order_) line.text = from_utf16(line.text, *utf16_order_);
  line.is_too_long = line.text.size() > table_line_max;
  return line.has_end || !line.text.empty();
}

bool TableReader::read_by_getline(Line& line) {
  input_.getline(buffer_.data(), std::ssize(buffer_), line_end_);
  const auto length = static_cast<std::size_t>(input_.gcount());
  if (length == 0 || input_.bad()) return false;
  next_offset_ += length;
  line.is_too_long = input_.fail();
  // The length includes the line end, if there was one.
  line.text.assign(buffer_.data(), length - (input_.good() ? 1 : 0));
  if (line.is_too_long && skips_damage_) {
    input_.clear();
    input_.ignore(std::numeric_limits<std::streamsize>::max(), line_end_);
    next_offset_ += static_cast<std::uint64_t>(input_.gcount());
  }
  line.has_end = !input_.eof();
  return true;
}

bool TableReader::read_line(Line& line) {
  if (!unread_.empty()) {
    line = std::move(unread_.back());
    unread_.pop_back();
    return true;
  }
  line.offset = next_offset_;
  const bool needs_units = utf16_order_ || line_end_ == '\0';
  if (!(needs_units ? read_by_units(line) : read_by_getline(line))) return false;
  // Files that were concatenated have a byte order mark in later lines too.
  if (line.text.starts_with(utf8_byte_order_mark)) {
    line.text.erase(0, utf8_byte_order_mark.size());
    line.offset += utf8_byte_order_mark.size();
  }
  return true;
}

/// Appends lines to the row until its quoted cell ends. If the cell does not end, this returns
/// false and keeps those lines to be read again.
bool TableReader::join_quoted_lines() {
  // The unread lines have been searched for a closing quote already. Searching them again for each
  // of them would take quadratic time.
  if (!unread_.empty()) return false;
  std::vector<Line> lines;
  std::size_t size = row_.text.size();
  QuoteScan scan{.ends_inside = true};
  bool is_plausible = true;
  for (Line line; scan.ends_inside && is_plausible && read_line(line);) {
    scan = scan_quotes(line.text, separator_, true);
    size += 1 + line.text.size();
    is_plausible = size <= table_line_max && !(skips_damage_ && scan.has_stray_text);
    lines.push_back(std::exchange(line, {}));
  }
  if (scan.ends_inside || !is_plausible) {
    unread_.assign(std::make_move_iterator(lines.rbegin()), std::make_move_iterator(lines.rend()));
    return false;
  }
  for (const Line& line : lines)
    row_.text.append("\n").append(line.text);
  row_.has_end = lines.back().has_end;
  lines_read_ += lines.size();
  return true;
}

bool TableReader::read_row() {
  damage_ = RowDamage::none;
  line_ = lines_read_ + 1;
  if (!read_line(row_)) return false;
  ++lines_read_;
  if (row_.is_too_long) {
    damage_ = RowDamage::too_long;
  } else if (scan_quotes(row_.text, separator_, false).ends_inside && !join_quoted_lines()) {
    damage_ = RowDamage::open_quote;
  } else if (skips_damage_ && row_.text.contains('\0')) {
    damage_ = RowDamage::null_byte;
  }
  return true;
}

/// Returns false if a quoted cell does not end. It works on a copy, which it unquotes in place.
bool TableReader::split(std::vector<std::string_view>& cells) {
  std::span<char> rest(buffer_.data(), row_.text.copy(buffer_.data(), buffer_.size()));
  while (true) {
    drop_spaces(rest, separator_);
    if (separator_ == ' ' && rest.empty()) return true;
    const auto cell = take_cell(rest, separator_);
    if (!cell) return false;
    cells.push_back(*cell);
    if (rest.empty()) return true;
    rest = rest.subspan(1);
  }
}

Result<bool> TableReader::read_cells(std::vector<std::string_view>& cells) {
  if (next_offset_ == 0) find_encoding();
  while (true) {
    cells.clear();
    const bool more = read_row();
    if (input_.bad()) return fail(errc::file_not_read);
    if (!more || damage_ != RowDamage::none) return more;
    if (trimmed(row_.text).empty()) continue;
    if (const char stated = line_ == 1 ? stated_separator(row_.text) : '\0'; stated != '\0') {
      separator_ = stated;
      continue;
    }
    if (separator_ == '\0') separator_ = separator_of(row_.text);
    if (!split(cells)) {
      cells.clear();
      damage_ = RowDamage::open_quote;
      return true;
    }
    // Spreadsheets save an empty row as a line of separators.
    if (!std::ranges::all_of(cells, &std::string_view::empty)) return true;
  }
}

Result<bool> TableReader::next(std::vector<std::string_view>& cells) {
  skips_damage_ = false;
  DAYMARK_TRY(const bool more, read_cells(cells));
  if (damage_ == RowDamage::none) return more;
  return fail(errc::csv_malformed, no_field, static_cast<std::uint32_t>(row_.offset));
}

Result<bool> TableReader::next_or_damaged(std::vector<std::string_view>& cells) {
  skips_damage_ = true;
  return read_cells(cells);
}

}  // namespace daymark
