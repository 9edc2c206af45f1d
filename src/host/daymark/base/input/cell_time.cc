#include "daymark/base/input/cell_time.h"

#include <algorithm>
#include <chrono>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/text.h"

namespace daymark {

namespace {

constexpr std::int64_t millis_per_day = 86'400'000;

/// The parts of a date and time, before their order is known.
struct DateFields {
  std::array<int, 3> numbers{};
  std::size_t count = 0;
  int month = 0;  ///< If it is written as a word.
  bool has_points = false;
  std::optional<std::int64_t> clock_millis;
  std::int64_t period_millis = millis_per_day;  ///< After which a time without a date repeats.
  std::optional<bool> is_afternoon;
  std::optional<std::int64_t> offset_millis;
  bool has_zone_name = false;  ///< A name such as "CST", which several zones have.
  bool is_quarter = false;
};

bool begins_with_digit(std::string_view text) {
  return !text.empty() && *text.data() >= '0' && *text.data() <= '9';
}

/// Takes up to nine digits. Returns how many there were.
int take_date_digits(std::string_view& text, int& number) {
  int count = 0;
  for (number = 0; count < 9 && begins_with_digit(text); ++count) {
    number = number * 10 + (text.front() - '0');
    text.remove_prefix(1);
  }
  return count;
}

/// Takes ":MM[:SS][.fff]" after the hour. Excel shows times with fractions as "MM:SS.f".
bool take_time_of_day(std::string_view& text, int first, DateFields& out) {
  std::array<int, 3> parts{first, 0, 0};
  std::size_t count = 1;
  for (; count < parts.size() && text.starts_with(':'); ++count) {
    text.remove_prefix(1);
    if (take_date_digits(text, parts.at(count)) != 2) return false;
  }
  double fraction = 0;
  if ((text.starts_with('.') || text.starts_with(',')) && begins_with_digit(text.substr(1))) {
    text.remove_prefix(1);
    int digits = 0;
    const int places = take_date_digits(text, digits);
    fraction = digits / std::pow(10.0, places);
    if (count == 2) {
      parts = {0, parts[0], parts[1]};
      out.period_millis = millis_per_day / 24;
    }
  }
  const auto [hour, minute, second] = parts;
  if (hour > 23 || minute > 59 || second > 60) return false;
  out.clock_millis = std::llround((hour * 3600 + minute * 60 + second + fraction) * 1000);
  return true;
}

/// Takes "+08", "+0800" or "-05:00".
bool take_zone_offset(std::string_view& text, DateFields& out) {
  const std::int64_t sign = text.front() == '-' ? -1 : 1;
  text.remove_prefix(1);
  int hours = 0;
  int minutes = 0;
  if (take_date_digits(text, hours) == 4) {
    minutes = hours % 100;
    hours /= 100;
  } else if (text.starts_with(':')) {
    text.remove_prefix(1);
    take_date_digits(text, minutes);
  }
  if (hours > 14 || minutes > 59) return false;
  out.offset_millis = sign * (hours * 60 + minutes) * 60'000;
  return true;
}

bool take_date_number(std::string_view& text, DateFields& out) {
  int number = 0;
  const int digits = take_date_digits(text, number);
  if (text.starts_with(':')) return !out.clock_millis && take_time_of_day(text, number, out);
  if (digits == 8 && out.count == 0) {
    out.numbers = {number / 10'000, number / 100 % 100, number % 100};
    out.count = 3;
    return true;
  }
  if (digits > 4 || out.count == out.numbers.size()) return false;
  if (out.count == 0) out.has_points = text.starts_with('.');
  out.numbers.at(out.count++) = number;
  return true;
}

bool take_date_word(std::string_view& text, DateFields& out) {
  constexpr std::array<std::string_view, 19> names{
      "january",   "february",  "march",   "april",    "may",      "june",   "july",
      "august",    "september", "october", "november", "december", "monday", "tuesday",
      "wednesday", "thursday",  "friday",  "saturday", "sunday"};
  std::string word;
  for (; !text.empty() && ascii_lower(text.front()) != ascii_upper(text.front());
       text.remove_prefix(1))
    word += ascii_lower(text.front());
  out.is_quarter = out.is_quarter || word == "q";
  if (word == "t" || word == "q") return true;
  if (word == "am" || word == "pm") {
    out.is_afternoon = word == "pm";
    return true;
  }
  if (word == "z" || word == "utc" || word == "gmt") {
    out.offset_millis = 0;
    return true;
  }
  const auto* const name = std::ranges::find_if(
      names, [&](std::string_view one) { return word.size() >= 3 && one.starts_with(word); });
  if (name - names.begin() < 12) out.month = static_cast<int>(name - names.begin()) + 1;
  if (name != names.end()) return true;
  out.has_zone_name = out.clock_millis && word.size() <= 5 &&
                      (word.ends_with('t') || word == "msk" || word == "wib");
  return out.has_zone_name;
}

bool take_date_part(std::string_view& text, DateFields& out) {
  if (begins_with_digit(text)) return take_date_number(text, out);
  const char c = text.front();
  if (ascii_lower(c) != ascii_upper(c)) return take_date_word(text, out);
  const bool is_sign = c == '+' || (c == '-' && out.clock_millis && out.count != 1);
  if (is_sign && begins_with_digit(text.substr(1))) return take_zone_offset(text, out);
  const bool is_ascii = static_cast<unsigned char>(c) < 0x80;
  if (!is_ascii && (text.starts_with("上午") || text.starts_with("下午")))
    out.is_afternoon = text.starts_with("下午");
  text.remove_prefix(1);
  return !is_ascii || std::string_view(" -/.,_[]()=#\t").contains(c);
}

std::optional<DateFields> date_fields_of(std::string_view text) {
  DateFields out;
  while (!text.empty()) {
    if (!take_date_part(text, out)) return std::nullopt;
  }
  if (!out.clock_millis) return out;
  constexpr std::int64_t noon = millis_per_day / 2;
  if (out.is_afternoon)
    *out.clock_millis = *out.clock_millis % noon + (*out.is_afternoon ? noon : 0);
  return out;
}

std::optional<std::int64_t> day_number(int year, int month, int day) {
  if (month > 12 || day > 31) return std::nullopt;
  const auto date = std::chrono::year(year < 100 ? year + 2000 : year) / month / day;
  if (!date.ok()) return std::nullopt;
  return std::chrono::sys_days(date).time_since_epoch().count();
}

/// `ts` and syslog print no year.
constexpr int any_year = 2001;

std::optional<std::int64_t> day_in_order(const std::array<int, 3>& date, bool is_day_first) {
  return day_number(date[2], date[is_day_first ? 1 : 0], date[is_day_first ? 0 : 1]);
}

bool needs_order(const DateFields& fields) {
  return fields.month == 0 && fields.count == 3 && fields.numbers[0] <= 31 && !fields.has_points;
}

/// For a whole date that does not need an order.
std::optional<std::int64_t> day_of_fields(const DateFields& fields) {
  const auto [first, second, third] = fields.numbers;
  if (fields.month != 0 && fields.count == 1) return day_number(any_year, fields.month, first);
  if (fields.count != (fields.month == 0 ? 3 : 2)) return std::nullopt;
  if (fields.month == 0)
    return first > 31 ? day_number(first, second, third) : day_number(third, second, first);
  return first > 31 ? day_number(first, fields.month, second)
                    : day_number(second, fields.month, first);
}

/// Returns the first day of a month or quarter.
std::optional<std::int64_t> first_day_of_period(const DateFields& fields, std::string_view text) {
  const int year = std::max(fields.numbers[0], fields.numbers[1]);
  const int other = std::min(fields.numbers[0], fields.numbers[1]);
  const bool has_year = year >= 1990 && year < 2100;
  if (fields.month != 0) return day_number(has_year ? year : any_year, fields.month, 1);
  const bool is_named = fields.is_quarter || text.ends_with("月");
  if (has_year ? fields.count != 2 : fields.count != 1 || !is_named) return std::nullopt;
  const int number = has_year ? other : year;
  return day_number(has_year ? year : any_year, fields.is_quarter ? 3 * number - 2 : number, 1);
}

/// Converts "20260105100000", and leaves other texts as they are.
std::string with_time_separators(std::string_view text) {
  if (text.size() != 14 || !text.starts_with("20") || !trim(text, "0123456789").empty())
    return std::string(text);
  return fmt::format("{} {}:{}:{}", text.substr(0, 8), text.substr(8, 2), text.substr(10, 2),
                     text.substr(12));
}

}  // namespace

UnixMillis unix_time_of(double count) {
  const double per_second = count >= 1e17 ? 1e9 : count >= 1e14 ? 1e6 : count >= 1e11 ? 1e3 : 1;
  return {std::llround(count / per_second * 1000)};
}

/// The order is settled by a date that is valid in only one, or by a change to the next or previous
/// day. Until then, the month is taken to be first.
std::optional<std::int64_t> TimeParser::day_of_either_order(const Date& date) {
  if (is_day_first_) return day_in_order(date, *is_day_first_);
  const auto step = [&](bool is_day_first) -> std::optional<std::int64_t> {
    const auto from = day_in_order(first_date_.value_or(date), is_day_first);
    const auto to = day_in_order(date, is_day_first);
    return from && to ? std::optional(std::abs(*to - *from)) : std::nullopt;
  };
  const auto by_day = step(true);
  const auto by_month = step(false);
  if (!by_day && !by_month) return std::nullopt;
  if (by_day == by_month) {
    first_date_ = first_date_.value_or(date);
    gaps_.order = gaps_.order || date[0] != date[1];
    return day_in_order(date, false);
  }
  if (by_day && by_month && by_day != 1 && by_month != 1) return std::nullopt;
  is_day_first_ = !by_month || by_day == 1;
  gaps_.order = false;
  if (first_date_ && *is_day_first_) {
    const auto noon = [&](bool is_day_first) {
      return to_utc(days(day_in_order(*first_date_, is_day_first).value_or(0)) + hours(12));
    };
    correction_ = noon(true) - noon(false);
  }
  return day_in_order(date, *is_day_first_);
}

/// Of a time that occurs twice when the clocks go back, this takes the one nearer to the last time.
Millis TimeParser::to_utc(Millis local) {
  if (!zone_) return local;
  const auto offset_at = [&](Millis time) { return zone_(UnixMillis{time.value}); };
  const Millis early = local - offset_at(local - days(1));
  const Millis late = local - offset_at(local + days(1));
  if (early == late || late + offset_at(late) != local) return early;
  if (early + offset_at(early) != local) return late;
  const std::int64_t last = last_ ? (*last_ + correction_).value : early.value;
  return std::abs(late.value - last) < std::abs(early.value - last) ? late : early;
}

std::optional<Millis> TimeParser::read(std::string_view text) {
  if (last_ && text == last_text_) return last_;
  const std::optional<DateFields> fields = date_fields_of(with_time_separators(text));
  if (!fields || !fields->clock_millis || fields->is_quarter) return std::nullopt;
  Millis out{*fields->clock_millis - fields->offset_millis.value_or(0)};
  const bool has_date = fields->count != 0 || fields->month != 0;
  const bool has_year = fields->count >= 2;
  if (has_date) {
    const auto day =
        needs_order(*fields) ? day_of_either_order(fields->numbers) : day_of_fields(*fields);
    if (!day) return std::nullopt;
    out = out + days(*day);
    out = (fields->offset_millis || !has_year ? out : to_utc(out)) - correction_;
  } else if (last_) {
    // A time without a date is the one nearest to the previous time.
    const auto periods =
        static_cast<double>((*last_ - out).value) / static_cast<double>(fields->period_millis);
    out.value += std::llround(periods) * fields->period_millis;
  }
  const bool lacks_zone = !fields->offset_millis && (!zone_ || !has_year);
  gaps_.zone = gaps_.zone || lacks_zone;
  gaps_.zone_name = gaps_.zone_name || (lacks_zone && fields->has_zone_name);
  gaps_.date = gaps_.date || !has_year;
  last_text_ = text;
  return last_ = out;
}

std::optional<Millis> TimeParser::read_serial_date(std::string_view text, double number) {
  constexpr double day_of_1970 = 25'569;
  // A second is the fifth decimal place. Later numbers can be shorter, as at midnight.
  if (number <= 40'000 || number >= 60'000 || (!has_serial_dates_ && text.size() < 11))
    return std::nullopt;
  has_serial_dates_ = true;
  gaps_.zone = !zone_;
  last_text_.clear();
  return last_ = to_utc(Millis{std::llround((number - day_of_1970) * millis_per_day)});
}

std::optional<CellDate> read_date(std::string_view cell, bool is_day_first,
                                  const ZoneOffset& zone) {
  constexpr std::size_t size_max = 64;
  const std::optional<DateFields> fields =
      cell.size() <= size_max ? date_fields_of(cell) : std::nullopt;
  if (!fields || trim(cell, "0123456789").empty()) return std::nullopt;
  const bool is_period = fields->count < (fields->month == 0 ? 3U : 2U);
  const std::optional<std::int64_t> day =
      fields->count == 0 && fields->month == 0
          ? fields->clock_millis.transform([](auto) { return std::int64_t{0}; })
      : is_period            ? first_day_of_period(*fields, cell)
      : needs_order(*fields) ? day_in_order(fields->numbers, is_day_first)
                             : day_of_fields(*fields);
  if (!day) return std::nullopt;
  const Millis local = days(*day) + Millis{fields->clock_millis.value_or(0)};
  const Millis offset{
      fields->offset_millis.value_or(zone ? zone(UnixMillis{local.value}).value : 0)};
  return CellDate{local - offset, !is_period || std::ranges::max(fields->numbers) >= 1990};
}

}  // namespace daymark
