#include "daymark/base/table_reader.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"

namespace daymark {

namespace {

constexpr std::string_view blank = " \t\r\n\v\f";

/// Who writes bars between cells writes no quotes around them: one in a name stands for itself.
constexpr char bar = '|';

/// What stands most often outside quotes; spaces where nothing else does. A comma as often as
/// another is a decimal one.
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

/// Whether a line ends inside a quoted cell; `inside`: it begins in one. An inch mark opens none.
/// Before the separator is known (NUL) each possible one counts.
bool ends_in_quotes(std::string_view line, char separator, bool inside) {
  if (!line.contains('"') || separator == bar) return inside;
  const std::string_view separators = separator == '\0' ? ",;\t|" : std::string_view(&separator, 1);
  bool at_start = true;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    const bool doubled = inside && line.substr(at).starts_with("\"\"");
    if (doubled) {
      ++at;
    } else if (c == '"') {
      inside = !inside && at_start;
      at_start = false;
    } else if (!inside) {
      at_start = separators.contains(c) || (at_start && blank.contains(c));
    }
  }
  return inside;
}

void append_utf8(std::string& out, std::uint32_t c) {
  const auto put = [&](std::uint32_t byte) { out.push_back(static_cast<char>(byte)); };
  if (c < 0x80) return put(c);
  if (c < 0x800) {
    put(0xC0 | c >> 6U);
  } else {
    put(0xE0 | c >> 12U);
    put(0x80 | (c >> 6U & 0x3F));
  }
  put(0x80 | (c & 0x3F));
}

/// Takes a quoted cell off the front of `rest`, its doubled quotes halved in place; false where it
/// does not end.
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
         blank.contains(rest.front()))
    rest = rest.subspan(1);
}

/// None where its quotes do not end.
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
  return trim(text, blank);
}

TableReader::TableReader(std::istream& input) : input_(input), buffer_(table_line_max + 1, '\0') {}

/// By the byte order mark, which is passed over.
void TableReader::find_encoding() {
  constexpr int first_of_utf8 = 0xEF;
  const int first = input_.peek();
  if (first != first_of_utf8 && first != 0xFF && first != 0xFE) return;
  std::array<char, 3> mark{};
  const std::streamsize size = first == first_of_utf8 ? 3 : 2;
  input_.read(mark.data(), size);
  next_offset_ = static_cast<std::uint64_t>(size);
  if (first == 0xFF) encoding_ = Encoding::utf16_little;
  if (first == 0xFE) encoding_ = Encoding::utf16_big;
}

/// It tells where the others end: some programs write a carriage return alone.
Result<bool> TableReader::read_first_line() {
  offset_ = next_offset_;
  size_ = 0;
  for (int c = input_.get(); c != std::istream::traits_type::eof(); c = input_.get()) {
    ++next_offset_;
    if (c == '\r' && input_.peek() != '\n') line_end_ = '\r';
    if (c == line_end_) return true;
    if (size_ == table_line_max) return fail(errc::csv_malformed);
    buffer_[size_++] = static_cast<char>(c);
  }
  if (input_.bad()) return fail(errc::file_not_read);
  return size_ > 0;
}

Result<bool> TableReader::read_line() {
  if (encoding_ != Encoding::utf8) return read_line_of_16();
  if (lines_read_ == 0) return read_first_line();
  input_.getline(buffer_.data(), static_cast<std::streamsize>(buffer_.size()), line_end_);
  const auto length = static_cast<std::size_t>(input_.gcount());
  if (input_.bad()) return fail(errc::file_not_read);
  if (length == 0 && input_.eof()) return false;
  offset_ = std::exchange(next_offset_, next_offset_ + length);
  if (input_.fail())
    return fail(errc::csv_malformed, no_field, static_cast<std::uint32_t>(offset_));
  // gcount includes the line feed, if there was one.
  size_ = length - (input_.eof() ? 0 : 1);
  return true;
}

Result<bool> TableReader::read_line_of_16() {
  offset_ = next_offset_;
  std::string line;
  std::array<char, 2> unit{};
  while (input_.read(unit.data(), 2)) {
    next_offset_ += 2;
    const bool little = encoding_ == Encoding::utf16_little;
    const auto low = static_cast<unsigned char>(unit[little ? 0 : 1]);
    const auto high = static_cast<unsigned char>(unit[little ? 1 : 0]);
    const std::uint32_t c = std::uint32_t{high} << 8U | low;
    if (c == '\n') break;
    append_utf8(line, c);
    if (line.size() > table_line_max) return fail(errc::csv_malformed);
  }
  if (line.empty() && input_.eof()) return false;
  std::ranges::copy(line, buffer_.begin());
  size_ = line.size();
  return true;
}

Result<void> TableReader::split(std::vector<std::string_view>& cells) {
  std::span<char> rest(buffer_.data(), size_);
  cells.clear();
  while (true) {
    drop_spaces(rest, separator_);
    if (separator_ == ' ' && rest.empty()) return ok();
    const auto cell = take_cell(rest, separator_);
    if (!cell) return fail(errc::csv_malformed, no_field, static_cast<std::uint32_t>(offset_));
    cells.push_back(*cell);
    if (rest.empty()) return ok();
    rest = rest.subspan(1);
    // A separator at the end of the line begins an empty cell.
    if (rest.empty() && separator_ != ' ') {
      cells.emplace_back();
      return ok();
    }
  }
}

/// The line in the buffer ended inside quotes: appends those up to their end.
Result<void> TableReader::read_rest_of_quotes() {
  const std::uint64_t offset = offset_;
  std::string row(buffer_.data(), size_);
  while (is_quote_open_) {
    DAYMARK_TRY(const bool more, read_line());
    if (!more) return fail(errc::csv_malformed, no_field, static_cast<std::uint32_t>(offset));
    ++lines_read_;
    const std::string_view line(buffer_.data(), size_);
    is_quote_open_ = ends_in_quotes(line, separator_, true);
    row.append("\n").append(line);
    if (row.size() > table_line_max) return fail(errc::csv_malformed);
  }
  std::ranges::copy(row, buffer_.begin());
  size_ = row.size();
  offset_ = offset;
  return ok();
}

Result<bool> TableReader::read_row() {
  line_ = lines_read_ + 1;
  DAYMARK_TRY(const bool more, read_line());
  if (!more) return false;
  ++lines_read_;
  is_quote_open_ = ends_in_quotes({buffer_.data(), size_}, separator_, false);
  if (is_quote_open_) DAYMARK_CHECK(read_rest_of_quotes());
  return true;
}

Result<bool> TableReader::next(std::vector<std::string_view>& cells) {
  if (lines_read_ == 0) find_encoding();
  while (true) {
    DAYMARK_TRY(const bool more, read_row());
    if (!more) return false;
    const std::string_view line(buffer_.data(), size_);
    if (trimmed(line).empty()) continue;
    if (line_ == 1) separator_ = stated_separator(line);
    if (line_ == 1 && separator_ != '\0') continue;
    if (separator_ == '\0') separator_ = separator_of(line);
    DAYMARK_CHECK(split(cells));
    // Spreadsheets save an empty row as separators alone.
    if (!std::ranges::all_of(cells, &std::string_view::empty)) return true;
  }
}

}  // namespace daymark
