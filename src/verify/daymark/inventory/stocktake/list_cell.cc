#include <algorithm>
#include <array>

#include "daymark/base/table_reader.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"
#include "daymark/inventory/stocktake/list_cell_internal.h"
#include "daymark/inventory/stocktake/list_header_internal.h"

namespace daymark::stocktake::internal {

namespace {

/// Shorter strings are digit groups of one serial. GPU serials have at least 12 characters.
constexpr std::size_t whole_serial_least = 8;

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

bool are_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit);
}

/// True if a normalised serial is a placeholder for a missing value.
bool says_none(std::string_view normal) {
  constexpr std::array<std::string_view, 14> words{"",        "NA",  "N/A", "#N/A", "NONE",
                                                   "NULL",    "TBD", "TBA", "?",    "/",
                                                   "UNKNOWN", "无",  "無",  "待定"};
  return std::ranges::find(words, normal) != words.end();
}

/// Removes the quoting that stops spreadsheets from converting a serial to a number: ="0165",
/// '0165.
std::string_view without_quoting(std::string_view text) {
  text = trimmed(text);
  if (text.starts_with("=\"") && text.ends_with('"') && text.size() > 2)
    return trimmed(text.substr(2, text.size() - 3));
  while (text.starts_with('\''))
    text.remove_prefix(1);
  return text;
}

/// Removes a label such as "S/N: ".
std::string_view without_label(std::string_view text) {
  const std::size_t digit = text.find_first_of("0123456789");
  const std::size_t end = text.substr(0, digit).find_last_of(": ");
  const bool has_label =
      end != std::string_view::npos && is_serial_name(ColumnName(text.substr(0, end)));
  return has_label ? trimmed(text.substr(end + 1)) : text;
}

/// Matches values such as 1.65E+12 and 1,65E+12.
bool is_rounded(std::string_view text) {
  const std::size_t exponent = text.find_first_of("eE");
  if (exponent == std::string_view::npos || exponent == 0) return false;
  std::string mantissa(text.substr(0, exponent));
  const auto marks = std::erase_if(mantissa, [](char c) { return c == '.' || c == ','; });
  std::string_view power = text.substr(exponent + 1);
  const bool is_signed = power.starts_with('+');
  if (is_signed) power.remove_prefix(1);
  return are_digits(mantissa) && are_digits(power) && marks <= 1 && (is_signed || marks == 1);
}

/// Removes the fraction from a value such as "1650324012345.0".
std::string_view without_fraction(std::string_view text) {
  const std::size_t mark = text.find_first_of(".,");
  if (mark == std::string_view::npos || !are_digits(text.substr(0, mark))) return text;
  const std::string_view fraction = text.substr(mark + 1);
  const bool is_zero =
      fraction.size() < 3 && fraction.find_first_not_of('0') == std::string_view::npos;
  return is_zero ? text.substr(0, mark) : text;
}

/// Matches values such as 1,650,324,012,345.
bool has_thousands(std::string_view text) {
  const std::size_t first = text.find_first_of(",.'");
  if (first == std::string_view::npos || first == 0 || first > 3) return false;
  if (!are_digits(text.substr(0, first))) return false;
  const char mark = text[first];
  for (std::size_t at = first; at < text.size(); at += 4) {
    if (text[at] != mark || !are_digits(text.substr(at + 1, 3)) || at + 4 > text.size())
      return false;
  }
  return true;
}

/// Matches values such as "1650324012345-1650324012352" and "… to …".
bool is_range(std::string_view text) {
  for (const std::string_view between : {"-", "–", "—", "~", "～", "至", " to ", ".."}) {
    const std::size_t at = text.find(between);
    if (at == std::string_view::npos) continue;
    const std::string first = normal_serial(text.substr(0, at));
    const std::string last = normal_serial(text.substr(at + between.size()));
    const bool alike = first.size() == last.size() && first.size() >= whole_serial_least;
    if (alike && is_digit(first.back()) && is_digit(last.back())) return true;
  }
  return false;
}

std::vector<std::string_view> split_at(std::string_view text,
                                       std::span<const std::string_view> marks) {
  std::vector<std::string_view> out;
  std::size_t begin = 0;
  for (std::size_t at = 0; at < text.size();) {
    const auto found = std::ranges::find_if(
        marks, [&](std::string_view mark) { return text.substr(at).starts_with(mark); });
    if (found == marks.end()) {
      ++at;
      continue;
    }
    out.push_back(trimmed(text.substr(begin, at - begin)));
    at += found->size();
    begin = at;
  }
  out.push_back(trimmed(text.substr(begin)));
  std::erase(out, std::string_view());
  return out;
}

/// Splits at white space and slashes if every part is long enough to be a serial. Otherwise the
/// parts are groups of one serial.
std::vector<std::string_view> split_whole(std::string_view text) {
  constexpr std::array<std::string_view, 6> marks{" ", "\t", "\n", "/", "+", "&"};
  std::vector<std::string_view> out = split_at(text, marks);
  const auto is_whole = [](std::string_view part) { return part.size() >= whole_serial_least; };
  return std::ranges::all_of(out, is_whole) ? out : std::vector{text};
}

Result<std::string> checked(std::string serial) {
  const bool is_one = serial.size() <= serial_size_max && is_plain_text(serial);
  return is_one ? Result<std::string>(std::move(serial)) : fail(errc::shipping_serial);
}

Result<std::string> one_serial(std::string_view text) {
  text = without_fraction(without_label(without_quoting(text)));
  if (is_rounded(text)) return fail(errc::shipping_rounded);
  return checked(normal_serial(text));
}

}  // namespace

Result<std::vector<std::string>> serials_in(std::string_view cell) {
  constexpr std::array<std::string_view, 7> marks{",", ";", "|", "、", "，", "；", "\n"};
  const std::string_view text = without_quoting(cell);
  std::vector<std::string> out;
  if (says_none(normal_serial(text))) return out;
  if (is_rounded(text)) return fail(errc::shipping_rounded);
  const std::string_view whole = without_fraction(text);
  if (whole != text || has_thousands(text)) {
    std::string digits(whole);
    std::erase_if(digits, [](char c) { return !is_digit(c); });
    DAYMARK_TRY(std::string serial, checked(normal_serial(digits)));
    if (!serial.empty()) out.push_back(std::move(serial));
    return out;
  }
  for (const std::string_view part : split_at(text, marks)) {
    if (is_range(part)) return fail(errc::shipping_range);
    for (const std::string_view one : split_whole(without_label(part))) {
      DAYMARK_TRY(std::string serial, one_serial(one));
      if (!says_none(serial)) out.push_back(std::move(serial));
    }
  }
  return out;
}

}  // namespace daymark::stocktake::internal
