#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <string>
#include <utility>

#include "daymark/base/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/telemetry_cells_internal.h"

namespace daymark::usage::internal {

namespace {

constexpr std::array<std::pair<std::string_view, double>, 20> units{{
    {"", 1},    {"W", 1},      {"mW", 0.001}, {"kW", 1000}, {"%", 1},
    {"J", 1},   {"mJ", 0.001}, {"kJ", 1000},  {"Wh", 3600}, {"kWh", 3.6e6},
    {"MHz", 1}, {"GHz", 1000}, {"MiB", 1},    {"MB", 1},    {"GiB", 1024},
    {"s", 1},   {"ms", 0.001}, {"C", 1},      {"Watts", 1}, {"Joules", 1},
}};

/// What recorders write where they have no value, in small letters.
constexpr std::array<std::string_view, 19> absent{"",
                                                  "n/a",
                                                  "[n/a]",
                                                  "nan",
                                                  "inf",
                                                  "+inf",
                                                  "-inf",
                                                  "na",
                                                  "-",
                                                  "null",
                                                  "none",
                                                  "[not supported]",
                                                  "not supported",
                                                  "[unknown error]",
                                                  "err!",
                                                  "[gpu requires reset]",
                                                  "no data",
                                                  "unknown",
                                                  "invalid"};

/// The number at the front of `text`, which is taken off.
std::optional<double> take_number(std::string_view& text) {
  double out = 0;
  const char* const begin = text.data();
  const auto [end, error] = std::from_chars(begin, begin + text.size(), out);
  if (error != std::errc{} || end == begin) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - begin));
  return out;
}

/// Whole numbers between marks: "2026/01/05 10:00:00" gives six.
struct DateParts {
  std::array<int, 6> numbers{};
  std::array<std::size_t, 6> digits{};
  std::string marks;  ///< what stood between them
  std::size_t count = 0;
};

std::optional<DateParts> take_date(std::string_view& text) {
  DateParts out;
  while (out.count < out.numbers.size() && !text.empty()) {
    const auto [end, error] =
        std::from_chars(text.data(), text.data() + text.size(), out.numbers.at(out.count));
    if (error != std::errc{}) return std::nullopt;
    out.digits.at(out.count) = static_cast<std::size_t>(end - text.data());
    text.remove_prefix(out.digits.at(out.count));
    ++out.count;
    if (text.empty() || out.count == out.numbers.size()) break;
    if (!std::string_view("-/.: T").contains(text.front())) break;
    out.marks.push_back(text.front());
    text.remove_prefix(1);
  }
  return out.count >= 5 ? std::optional(std::move(out)) : std::nullopt;
}

/// Year, month and day, by where the year stands; none where day and month could be exchanged.
std::optional<std::chrono::year_month_day> day_of(const DateParts& parts) {
  const auto& n = parts.numbers;
  if (parts.digits[0] == 4) return std::chrono::year(n[0]) / n[1] / n[2];
  if (parts.digits[2] != 4) return std::nullopt;
  const bool by_points = parts.marks.starts_with('.');
  if (by_points || n[0] > 12) return std::chrono::year(n[2]) / n[1] / n[0];
  if (n[1] > 12) return std::chrono::year(n[2]) / n[0] / n[1];
  return std::nullopt;
}

/// Hours, minutes and seconds as a clock shows them; 60 is a leap second.
bool has_time_of_day(const DateParts& parts) {
  const auto within = [](int number, int most) { return number >= 0 && number <= most; };
  const auto& n = parts.numbers;
  return within(n[3], 23) && within(n[4], 59) && within(n[5], 60);
}

/// "Z", "+08:00", or nothing, which is taken for UTC: only differences count.
std::optional<double> offset_seconds(std::string_view zone) {
  if (zone.empty() || zone == "Z" || zone == "UTC") return 0;
  const double sign = zone.front() == '-' ? -1 : 1;
  if (zone.front() != '+' && zone.front() != '-') return std::nullopt;
  std::string digits;
  std::ranges::copy_if(zone, std::back_inserter(digits),
                       [](char c) { return c >= '0' && c <= '9'; });
  int number = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (digits.size() != 4 || read.ec != std::errc{}) return std::nullopt;
  const int minutes = number / 100 * 60 + number % 100;
  return sign * minutes * 60;
}

}  // namespace

double seconds_since_1970(double count) {
  constexpr double of_millis = 1e11;
  constexpr double of_micros = 1e14;
  constexpr double of_nanos = 1e17;
  if (count >= of_nanos) return count / 1e9;
  if (count >= of_micros) return count / 1e6;
  return count >= of_millis ? count / 1e3 : count;
}

UnixMillis unix_time_of(double count) {
  return {std::llround(seconds_since_1970(count) * 1000)};
}

std::optional<double> worth_of(std::string_view unit) {
  const auto* const found =
      std::ranges::find(units, unit, [](const auto& one) { return one.first; });
  return found == units.end() ? std::nullopt : std::optional(found->second);
}

Cell read_number(std::string_view text, double unit_worth, bool comma) {
  std::string with_point;
  std::string_view rest = text;
  if (comma && text.contains(',')) {
    with_point = text;
    std::ranges::replace(with_point, ',', '.');
    rest = with_point;
  }
  const std::optional<double> number = take_number(rest);
  const std::string_view unit = trimmed(rest);
  const std::optional<double> worth = unit.empty() ? unit_worth : worth_of(unit);
  if (number && worth && std::isfinite(*number)) return {CellKind::value, *number * *worth};
  const bool is_absent = std::ranges::find(absent, ascii_lower(text)) != absent.end();
  return {is_absent ? CellKind::missing : CellKind::wrong};
}

std::optional<ReadTime> read_time(std::string_view text) {
  std::string_view rest = text;
  const std::optional<double> number = take_number(rest);
  if (number && trimmed(rest).empty()) return ReadTime{seconds_since_1970(*number), false};
  rest = text;
  const std::optional<DateParts> parts = take_date(rest);
  const auto day = parts ? day_of(*parts) : std::nullopt;
  if (!day || !day->ok() || !has_time_of_day(*parts)) return std::nullopt;
  double fraction = 0;
  if (rest.starts_with('.')) fraction = take_number(rest).value_or(0);
  const std::optional<double> offset = offset_seconds(trimmed(rest));
  if (!offset) return std::nullopt;
  const auto& n = parts->numbers;
  const double whole =
      static_cast<double>(std::chrono::sys_days(*day).time_since_epoch().count()) * 86'400;
  return ReadTime{whole + n[3] * 3600 + n[4] * 60 + n[5] + fraction - *offset, true};
}

}  // namespace daymark::usage::internal
