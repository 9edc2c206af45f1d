#include "daymark/base/input/cell_number.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <memory>

#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/text.h"

namespace daymark {

namespace {

struct UnitName {
  std::string_view name;
  Dimension dimension;
  double factor = 1;
};

/// True for "1,250" and "12,345,678" if `mark` is a comma.
bool has_thousands_groups(std::string_view digits, char mark) {
  const std::size_t first = digits.find(mark);
  if (first == 0 || first > 3 || digits.front() == '0' || (digits.size() - first) % 4 != 0)
    return false;
  for (std::size_t at = first; at < digits.size(); ++at) {
    if ((digits[at] == mark) != ((at - first) % 4 == 0)) return false;
  }
  return true;
}

/// Removes the thousands separators, and makes the decimal mark a point.
std::optional<double> number_with_mark(std::string_view digits, char decimal_mark) {
  const std::size_t point = std::min(digits.find(decimal_mark), digits.size());
  std::string plain(digits.substr(0, point));
  if (const std::size_t group = plain.find_first_of(",.' "); group != std::string::npos) {
    const char mark = plain[group];
    if (!has_thousands_groups(plain, mark)) return std::nullopt;
    std::erase(plain, mark);
  }
  if (point < digits.size()) plain.append(".").append(digits.substr(point + 1));
  double out = 0;
  const auto [end, error] = std::from_chars(plain.data(), plain.data() + plain.size(), out);
  return error == std::errc{} && end == plain.data() + plain.size() ? std::optional(out)
                                                                    : std::nullopt;
}

}  // namespace

std::optional<double> unit_factor(Dimension dimension, std::string_view unit) {
  using enum Dimension;
  constexpr double btu_per_hour = 0.29307107;
  // No machine draws megawatts, so the letter case of a unit does not matter.
  static constexpr auto known = std::to_array<UnitName>({
      // clang-format off
      {"w", power}, {"%", percentage}, {"mhz", frequency}, {"watt", power}, {"watts", power},
      {"瓦", power}, {"mw", power, 1e-3}, {"milliwatt", power, 1e-3}, {"milliwatts", power, 1e-3},
      {"kw", power, 1e3}, {"kilowatt", power, 1e3}, {"kilowatts", power, 1e3}, {"千瓦", power, 1e3},
      {"uw", power, 1e-6}, {"µw", power, 1e-6}, {"microwatt", power, 1e-6},
      {"microwatts", power, 1e-6}, {"btu/h", power, btu_per_hour}, {"btu/hr", power, btu_per_hour},
      {"btuh", power, btu_per_hour}, {"pct", percentage}, {"percent", percentage}, {"j", energy},
      {"joules", energy}, {"mj", energy, 1e-3}, {"uj", energy, 1e-6}, {"kj", energy, 1e3},
      {"wh", energy, 3600}, {"kwh", energy, 3.6e6}, {"ghz", frequency, 1e3},
      {"hz", frequency, 1e-6}, {"s", time}, {"sec", time}, {"ms", time, 1e-3}, {"us", time, 1e-6},
      {"ns", time, 1e-9}, {"min", time, 60}, {"h", time, 3600},
      // clang-format on
  });
  for (const UnitName& one : known)
    if (one.dimension == dimension && equals_ignore_case(one.name, unit)) return one.factor;
  return std::nullopt;
}

std::optional<char> NumberParser::decimal_mark_of(std::string_view digits) {
  const std::size_t last = digits.find_last_of(",.");
  if (last == std::string_view::npos) return '.';
  const char mark = digits[last];
  const char other = mark == ',' ? '.' : ',';
  if (!has_thousands_groups(digits, mark)) {
    (mark == ',' ? has_decimal_comma_ : has_decimal_point_) = true;
    return mark;
  }
  if (digits.find(mark) != last) return other;
  if (has_decimal_comma_ != has_decimal_point_) return has_decimal_comma_ ? ',' : '.';
  if (mark == '.' || separator_ == ';') return mark;
  return separator_ == ',' ? std::optional(other) : std::nullopt;
}

std::optional<NumberWithUnit> NumberParser::read(std::string_view cell) {
  if (cell.starts_with('+') || cell.starts_with('\'')) cell.remove_prefix(1);
  if (cell.starts_with("\xEF\xBC")) {  // It has full-width digits.
    const std::string folded = fold_width(cell);
    const auto own = folded == cell ? std::nullopt : read(folded);
    if (!own || !cell.ends_with(own->unit)) return std::nullopt;
    return NumberWithUnit{own->number, cell.substr(cell.size() - own->unit.size())};
  }
  NumberWithUnit out;
  const char* const last = std::to_address(cell.end());
  const auto [end, error] = std::from_chars(std::to_address(cell.begin()), last, out.number);
  if (error != std::errc{} || !std::isfinite(out.number)) return std::nullopt;
  out.unit = {end != last && *end == ' ' ? end + 1 : end, last};
  const bool continues = !out.unit.empty() && out.unit.front() != '%' && out.unit.front() <= '9' &&
                         out.unit.front() >= ' ';
  if (!continues && !has_decimal_comma_) {
    if (!has_decimal_point_ && cell.contains('.'))
      (void)decimal_mark_of({std::to_address(cell.begin()), end});
    return out;
  }
  return read_with_marks(cell);
}

std::optional<NumberWithUnit> NumberParser::read_with_marks(std::string_view cell) {
  const bool is_negative = cell.starts_with('-');
  cell.remove_prefix(is_negative ? 1 : 0);
  std::size_t length = std::min(cell.find_first_not_of("0123456789,.' "), cell.size());
  if (starts_with_ignore_case(cell.substr(length), "e"))
    length = std::min(cell.find_first_not_of("+-0123456789", length + 1), cell.size());
  const std::string_view digits = trim(cell.substr(0, length));
  const std::optional<char> mark = decimal_mark_of(digits);
  const std::optional<double> number = mark ? number_with_mark(digits, *mark) : std::nullopt;
  if (!number) return std::nullopt;
  return NumberWithUnit{is_negative ? -*number : *number, cell.substr(length)};
}

CellValue NumberParser::measure(std::string_view cell, const ColumnUnit& column) {
  constexpr std::size_t none = std::string_view::npos;
  const std::string_view digits = cell.substr(0, cell.find_first_not_of("0123456789,."));
  const std::size_t mark = column.usual_min > 0 ? digits.find_first_of(",.") : none;
  const bool may_be_either = mark != none && mark + 4 == digits.size() &&
                             has_thousands_groups(digits, digits[mark]) &&
                             (digits[mark] == ',' || separator_ == ';');
  const std::optional<NumberWithUnit> value =
      may_be_either ? NumberWithUnit{number_with_mark(digits, digits[mark]).value_or(0),
                                     trim(cell.substr(digits.size()))}
                    : read(cell);
  if (!value) return {is_missing_value(cell) ? CellKind::missing : CellKind::wrong};
  const std::optional<double> factor =
      value->unit.empty() ? column.factor : unit_factor(column.dimension, value->unit);
  if (!factor) return {CellKind::wrong};
  const double out = value->number * *factor;
  const bool has_thousands = may_be_either && *factor <= 1 && out < column.usual_min;
  return {CellKind::value, has_thousands ? std::round(value->number * 1000) * *factor : out};
}

std::string digits_of_whole_number(std::string_view cell) {
  const std::size_t point = cell.find_last_of(".,");
  if (point != std::string_view::npos && cell.size() - point <= 3 &&
      cell.find_first_not_of('0', point + 1) == std::string_view::npos) {
    cell = cell.substr(0, point);
  }
  const std::size_t first = cell.find_first_not_of("0123456789");
  if (first == std::string_view::npos) return std::string(cell);
  if (first == 0 || first > 3 || !std::string_view(",.' ").contains(cell[first])) return {};
  std::string out(cell.substr(0, first));
  for (std::size_t at = first; at < cell.size(); at += 4) {
    const std::string_view group = cell.substr(at + 1, 3);
    if (cell[at] != cell[first] || group.size() != 3 || !trim(group, "0123456789").empty())
      return {};
    out += group;
  }
  return out;
}

std::optional<std::uint64_t> read_whole_number(std::string_view cell) {
  constexpr double exact_max = 0x1p53;
  if (cell.ends_with(".000") && cell.find('.') == cell.rfind('.') && cell != "0.000")
    return std::nullopt;
  const std::string digits = digits_of_whole_number(cell);
  const std::optional<double> out = number_with_mark(digits.empty() ? cell : digits, '.');
  if (!out || !std::isfinite(*out) || *out < 0 || *out > exact_max || *out != std::floor(*out))
    return std::nullopt;
  return static_cast<std::uint64_t>(*out);
}

}  // namespace daymark
