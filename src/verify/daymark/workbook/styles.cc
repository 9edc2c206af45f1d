#include <algorithm>
#include <charconv>
#include <chrono>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/workbook/styles_internal.h"

namespace daymark::workbook {

namespace {

constexpr std::size_t styles_most = 65'536;
constexpr double digits_are_whole_below = 1e15;
constexpr std::int64_t day_ms = 86'400'000;
constexpr double days_most = 2'958'466;  ///< the end of 9999

template <class Number>
std::optional<Number> number_in(std::string_view text) {
  Number out{};
  const char* const end = std::to_address(text.end());
  const auto [stop, error] = std::from_chars(std::to_address(text.begin()), end, out);
  return error == std::errc{} && stop == end ? std::optional(out) : std::nullopt;
}

/// The formats that every spreadsheet knows by number (ECMA-376 part 1, 18.8.30).
NumberStyle built_in(unsigned number) {
  constexpr unsigned span_format = 46;
  const bool is_date = (number >= 14 && number <= 22) || (number >= 27 && number <= 36) ||
                       (number >= 45 && number <= 47) || (number >= 50 && number <= 58);
  if (number == span_format) return {NumberStyle::Kind::span, 1};
  return {is_date ? NumberStyle::Kind::date : NumberStyle::Kind::plain, 1};
}

/// Returns a format's codes in lower case, without quoted text, escaped characters, and colours or
/// conditions in brackets. "[h]" is kept.
std::string codes_of(std::string_view format) {
  std::string out;
  bool quoted = false;
  for (std::size_t at = 0; at < format.size() && format[at] != ';'; ++at) {
    const char c = format[at];
    if (c == '"') quoted = !quoted;
    if (c == '"' || quoted) continue;
    if (c == '\\' || c == '_' || c == '*') {
      ++at;
    } else if (c == '[') {
      const std::size_t end = std::min(format.find(']', at), format.size());
      const std::string_view inside = format.substr(at + 1, end - at - 1);
      if (inside.find_first_not_of("hHmMsS") == std::string_view::npos) out += '[';
      at = end;
    } else {
      out += ascii_lower(c);
    }
  }
  return out;
}

/// "12:00:00", with milliseconds where there are any.
std::string clock_of(std::int64_t ms) {
  const std::int64_t seconds = ms / 1000;
  std::string out =
      fmt::format("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
  if (ms % 1000 != 0) out += fmt::format(".{:03}", ms % 1000);
  return out;
}

/// Days count from 1899-12-31, and include the nonexistent 29 February 1900.
std::string date_of(double days) {
  constexpr std::int64_t false_day = 60;
  const std::int64_t ms = std::llround(days * static_cast<double>(day_ms));
  const std::int64_t day = ms / day_ms;
  const std::chrono::sys_days first{std::chrono::year{1899} / 12 / (day < false_day ? 31 : 30)};
  const std::chrono::year_month_day date{first + std::chrono::days{day}};
  const std::string out =
      fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                  static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
  return ms % day_ms == 0 ? out : out + " " + clock_of(ms % day_ms);
}

}  // namespace

NumberStyle style_of(std::string_view format) {
  const std::string codes = codes_of(format);
  if (codes == "general") return {};
  if (codes.contains('[')) return {NumberStyle::Kind::span, 1};
  if (codes.find_first_of("dmyhs") != std::string::npos) return {NumberStyle::Kind::date, 1};
  constexpr std::size_t digits_most = 32;
  const bool is_padded = !codes.empty() && codes.size() <= digits_most &&
                         codes.find_first_not_of('0') == std::string::npos;
  return {NumberStyle::Kind::plain, static_cast<std::uint8_t>(is_padded ? codes.size() : 1)};
}

NumberStyle Styles::style(std::string_view number) const {
  const auto place = number_in<std::size_t>(number);
  return place && *place < styles_.size() ? styles_[*place] : NumberStyle();
}

void Styles::begin(std::string_view name, const Attributes& attributes) {
  if (name == "cellXfs") in_cell_styles_ = true;
  const std::string_view number = attributes.get("numFmtId");
  if (name == "numFmt" && formats_.size() < styles_most) {
    formats_.insert_or_assign(std::string(number), style_of(attributes.get("formatCode")));
  }
  if (name != "xf" || !in_cell_styles_ || styles_.size() >= styles_most) return;
  const auto own = formats_.find(number);
  styles_.push_back(own != formats_.end() ? own->second
                                          : built_in(number_in<unsigned>(number).value_or(0)));
}

void Styles::end(std::string_view name) {
  if (name == "cellXfs") in_cell_styles_ = false;
}

std::string shown_number(std::string_view written, NumberStyle style, bool from_1904) {
  constexpr double days_to_1904 = 1462;
  const auto value = number_in<double>(written);
  if (!value || !std::isfinite(*value)) return std::string(written);
  const double days = *value + (from_1904 ? days_to_1904 : 0);
  const bool is_time = style.kind != NumberStyle::Kind::plain && *value >= 0 && days < days_most;
  if (is_time && *value >= 1 && style.kind == NumberStyle::Kind::date) return date_of(days);
  if (is_time) return clock_of(std::llround(*value * static_cast<double>(day_ms)));
  const bool is_padded = style.digits > 1 && *value >= 0 && *value < digits_are_whole_below &&
                         std::floor(*value) == *value;
  if (is_padded) return fmt::format("{:0{}}", static_cast<std::uint64_t>(*value), style.digits);
  return fmt::format("{:.15g}", *value);
}

}  // namespace daymark::workbook
