#include <algorithm>
#include <array>
#include <charconv>
#include <span>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

constexpr std::size_t cell_serial_size_max = 64;
constexpr std::size_t long_serial_size = 8;
constexpr std::size_t long_serial_digits = 5;
/// A word of this size is a whole serial, and not one of its groups of digits.
constexpr std::size_t whole_serial_size = 12;
constexpr std::string_view cell_digits = "0123456789";

using CellWords = std::vector<std::string_view>;

bool is_cell_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_cell_alphanumeric(char c) {
  return is_cell_digit(c) || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
}

std::size_t digits_in_cell(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(text, is_cell_digit));
}

/// Removes the quoting that stops spreadsheets from converting a serial to a number, as in ="0165"
/// and '0165, and the brackets of a list.
std::string_view without_cell_quoting(std::string_view text) {
  text = trim(text);
  if (text.starts_with("=\"")) text.remove_prefix(1);
  if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
  return trim(text, " '\"`");
}

/// Returns the digits of a number in any spreadsheet format, or nothing for other text.
Result<std::string> formatted_serial_in(std::string_view text) {
  const std::size_t exponent = text.find_first_of("eE");
  if (exponent == std::string_view::npos) return digits_of_whole_number(text);
  std::string digits(text.substr(0, exponent));
  const std::size_t point = std::min(digits.find_first_of(".,"), digits.size());
  const bool has_point = point < digits.size();
  digits.erase(point, 1);
  std::string_view power = text.substr(exponent + 1);
  const bool is_signed = power.starts_with('+');
  if (is_signed) power.remove_prefix(1);
  if (!is_ascii_number(digits) || !is_ascii_number(power) || (!is_signed && !has_point))
    return std::string();
  std::uint16_t shift = 0;
  const bool fits = std::from_chars(power.begin(), power.end(), shift).ec == std::errc{};
  const std::size_t size = point + shift;
  if (!fits || digits.size() < size || digits.find_first_not_of('0', size) != std::string::npos)
    return fail(errc::census_rounded);
  return digits.substr(0, size);
}

/// Matches "1650324012345-1650324012352", "… to …" and "1650324012345~352".
bool is_serial_range(std::string_view text) {
  const auto splits = [&](std::string_view between, std::size_t at) {
    const std::string first = normal_words(text.substr(0, at));
    const std::string last = normal_words(text.substr(at + between.size()));
    if (!is_long_serial(first) || last.empty() || !is_cell_digit(last.back())) return false;
    if (first.size() == last.size() && first.front() == last.front()) return true;
    const bool is_number = is_ascii_number(first) && first.size() >= whole_serial_size;
    return is_ascii_number(last) && (between != "-" || (is_number && last.size() > 1));
  };
  constexpr auto marks = std::to_array<std::string_view>(
      {"-", "~", "〜", "至", "到", " to ", " TO ", "...", "..", "…"});
  if (text.size() > 3 * cell_serial_size_max) return false;
  for (const std::string_view between : marks) {
    for (std::size_t at = text.find(between); at != std::string_view::npos;
         at = text.find(between, at + 1))
      if (splits(between, at)) return true;
  }
  return false;
}

bool is_serial_word(std::string_view word) {
  const auto is_allowed = [](char c) {
    return is_cell_alphanumeric(c) || c == '-' || c == '_' || c == '.' || c == '/';
  };
  return has_ascii_digit(word) && std::ranges::all_of(word, is_allowed) &&
         (word.size() > 10 || word.find_first_of("-./") == word.find_last_of("-./") ||
          !(read_date(word, true) || read_date(word, false)));
}

/// Removes remarks in brackets, and separates ASCII from other scripts, which use no spaces.
std::string spaced_cell_text(std::string text) {
  for (std::size_t at = text.find("、"); at != std::string::npos; at = text.find("、", at))
    text.replace(at, std::string_view("、").size(), " , ");
  std::string out;
  std::size_t depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '(' || c == '[') ++depth;
    if (depth == 0 && i > 0 && ((c ^ text[i - 1]) & 0x80) != 0) out += ' ';
    out += depth > 0 ? ' ' : c;
    if (depth > 0 && (c == ')' || c == ']')) --depth;
  }
  return out;
}

/// Splits at spaces, and at slashes between long serials. Removes labels and footnote marks.
CellWords serial_words_in(std::string_view part) {
  CellWords out;
  for (std::string_view word : split_tokens(part, " \t+&")) {
    const std::size_t colon = word.find_last_of(":#=");
    if (colon != std::string_view::npos && is_serial_label(word.substr(0, colon)))
      word.remove_prefix(colon + 1);
    const bool is_bullet = word.size() <= 3 && (word.ends_with('.') || word.ends_with(')'));
    word = trim(word, "*'\"`.!?-/");
    if (word.empty() || is_bullet) continue;
    const CellWords pieces = split_tokens(word, "/");
    const bool has_several = pieces.size() > 1 && pieces.front().size() >= long_serial_size &&
                             has_ascii_digit(pieces[0]);
    if (has_several) out.insert(out.end(), pieces.begin(), pieces.end());
    if (!has_several) out.push_back(word);
  }
  const auto is_label = [](std::string_view word) {
    const bool is_slot = starts_with_ignore_case(word, "gpu") && word.size() <= 5;
    return (is_slot || !has_ascii_digit(word)) && is_serial_label(word);
  };
  if (out.size() > 1) std::erase_if(out, is_label);
  return out;
}

/// Reads the text between two separators. Returns no serials if it is unclear.
std::vector<std::string> serials_in_part(std::string_view part) {
  const CellWords words = serial_words_in(part);
  if (words.empty()) return {};
  const auto is_whole = [&](std::string_view word) {
    const bool is_like_first = word.size() >= 6 && word.size() == words[0].size();
    return is_serial_word(word) &&
           (word.size() >= long_serial_size || (is_like_first && !is_ascii_number(word)));
  };
  if (std::ranges::all_of(words, is_whole)) return {words.begin(), words.end()};
  if (words[0].size() >= whole_serial_size ||
      (is_whole(words[0]) && !has_ascii_digit(words.back()))) {
    // A remark may follow. A second serial in it could be a replacement or another GPU.
    const auto rest = std::span(words).subspan(1);
    const bool is_clear = is_whole(words[0]) && std::ranges::none_of(rest, is_long_serial) &&
                          (rest.empty() || !is_ascii_number(rest.front()));
    return is_clear ? std::vector{std::string(words[0])} : std::vector<std::string>();
  }
  const auto is_group = [&](std::string_view word) {
    const bool is_code = word.size() <= 4 && digits_in_cell(part) >= long_serial_digits &&
                         std::ranges::all_of(word, [](char c) { return c >= 'A' && c <= 'Z'; });
    return (is_serial_word(word) && word.size() < whole_serial_size) || is_code;
  };
  // "PO 4500123456" is a label and a number.
  const bool is_labelled = !has_ascii_digit(words[0]) && std::ranges::any_of(words, is_long_serial);
  if (is_labelled || !std::ranges::all_of(words, is_group)) return {};
  return {std::string(words.front().begin(), words.back().end())};
}

Result<void> add_serials_of_part(std::string_view part, SerialCell& out) {
  if (is_placeholder_cell(part)) return ok();
  if (is_serial_range(part)) return fail(errc::census_range);
  const std::vector<std::string> serials = serials_in_part(part);
  out.has_other_text = out.has_other_text || serials.empty();
  for (const std::string& serial : serials)
    out.serials.push_back(serial.ends_with(".0") ? unformatted(serial) : serial);
  return ok();
}

Result<SerialCell> read_formatted_cell(std::string_view cell) {
  const std::string folded = fold_width(cell);
  const std::string_view text = without_cell_quoting(folded);
  // Errors such as #REF! and #DIV/0! hide a value.
  const bool is_error = text.starts_with('#') && !is_ascii_number(text.substr(1)) && text != "#N/A";
  if (is_error) return SerialCell{{}, true};
  if (is_placeholder_cell(text)) return SerialCell();
  DAYMARK_TRY(std::string number, formatted_serial_in(text));
  if (!number.empty()) return SerialCell{{std::move(number)}};
  SerialCell out;
  const std::string spaced = spaced_cell_text(std::string(text));
  for (const std::string_view padded : split_tokens(spaced, ",;|\n\r")) {
    const std::string_view part = trim(padded);
    DAYMARK_TRY(number, formatted_serial_in(part));
    DAYMARK_CHECK(add_serials_of_part(number.empty() ? part : number, out));
  }
  // A short text beside a long serial is a remark or an abbreviation, as in "1650324012345, 346".
  const auto is_short = [](const std::string& serial) {
    return serial.size() < long_serial_digits;
  };
  if (std::ranges::any_of(out.serials, is_long_serial) && std::erase_if(out.serials, is_short) > 0)
    out.has_other_text = true;
  out.has_other_text = out.has_other_text || (out.serials.empty() && has_ascii_digit(text));
  return out;
}

}  // namespace

bool has_ascii_digit(std::string_view text) {
  return text.find_first_of(cell_digits) != std::string_view::npos;
}

bool is_ascii_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of(cell_digits) == std::string_view::npos;
}

bool is_long_serial(std::string_view serial) {
  constexpr std::size_t code_size = 10;
  constexpr std::size_t code_digits = 3;
  if (serial.size() < long_serial_size) return false;
  const std::size_t digits = digits_in_cell(serial);
  if (digits >= long_serial_digits) return true;
  const auto is_code = [](char c) { return is_cell_digit(c) || (c >= 'A' && c <= 'Z'); };
  return serial.size() >= code_size && digits >= code_digits &&
         std::ranges::all_of(serial, is_code);
}

bool is_letters_only_serial(std::string_view cell) {
  return !cell.empty() && std::ranges::all_of(cell, [](char c) { return c >= 'A' && c <= 'Z'; }) &&
         !is_placeholder_cell(cell);
}

bool is_placeholder_cell(std::string_view cell) {
  return is_missing_value(cell) || is_listed_word(ascii_lower(cell), "tba pending");
}

Result<SerialCell> read_serial_cell(std::string_view cell) {
  SerialCell out;
  if (has_ascii_digit(cell) && std::ranges::all_of(cell, is_cell_alphanumeric)) {
    out.serials.emplace_back(cell);
  } else if (!cell.empty()) {
    const auto is_control = [](char c) {
      return c >= 0 && c < ' ' && !ascii_whitespace.contains(c);
    };
    if (std::ranges::any_of(cell, is_control)) return fail(errc::census_serial);
    DAYMARK_TRY(out, read_formatted_cell(cell));
  }
  for (const std::string& serial : out.serials)
    if (serial.size() > cell_serial_size_max) return fail(errc::census_serial);
  // Firmware reports zeros if no serial was programmed.
  std::erase_if(out.serials, [](const std::string& serial) {
    return serial.find_first_not_of("0- ") == std::string::npos;
  });
  return out;
}

bool has_long_serials(std::string_view cell) {
  if (cell.size() < long_serial_size) return false;
  if (is_ascii_number(cell)) return true;
  const Result<SerialCell> read = read_serial_cell(cell);
  if (!read) return read.error().code != errc::census_serial;
  // "H100 80GB" and "4x A100 + 2x T4" look like serials that are written in groups.
  const auto is_serial = [](const std::string& text) {
    const bool may_be_model =
        text.find_first_of(" +x") != std::string_view::npos || text.contains("GB");
    return is_long_serial(text) && (!may_be_model || classify_item(text).type.empty());
  };
  return !read->has_other_text && !read->serials.empty() &&
         std::ranges::all_of(read->serials, is_serial);
}

}  // namespace daymark::census::internal
