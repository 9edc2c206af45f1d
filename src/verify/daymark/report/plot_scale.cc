#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "daymark/report/plot_internal.h"

namespace daymark::report {

namespace {

constexpr double greatest_drawn = 1e100;
/// A narrower range would need more digits than a label has.
constexpr double narrowest_share = 1e-3;

/// 1, 2 or 5 times a power of ten.
struct RoundNumber {
  int digit = 0;  ///< 0, 1, 2 for 1, 2, 5
  int power = 0;

  [[nodiscard]] double value() const {
    constexpr std::array<double, 3> digits{1, 2, 5};
    return digits.at(static_cast<std::size_t>(digit)) * std::pow(10, power);
  }

  void step(int by) {
    const int at = power * 3 + digit + by;
    power = static_cast<int>(std::floor(at / 3.0));
    digit = at - power * 3;
  }
};

/// The smallest round number that is at least the positive `value`, allowing for rounding errors.
RoundNumber round_up(double value) {
  RoundNumber out{0, static_cast<int>(std::floor(std::log10(value))) - 1};
  while (out.value() < value * (1 - 1e-9))
    out.step(1);
  return out;
}

RoundNumber round_down(double value) {
  RoundNumber out = round_up(value);
  if (out.value() > value * (1 + 1e-9)) out.step(-1);
  return out;
}

std::string superscript(int power) {
  constexpr std::array<std::string_view, 10> digits{"⁰", "¹", "²", "³", "⁴",
                                                    "⁵", "⁶", "⁷", "⁸", "⁹"};
  std::string out;
  for (const char c : std::to_string(power))
    out += c == '-' ? "⁻" : digits.at(static_cast<std::size_t>(c - '0'));
  return out;
}

/// Turns "16384" into "16 384". Numbers of four digits are left alone.
std::string with_spaces(std::string text) {
  const std::size_t begin = text.starts_with('-') ? 1 : 0;
  const std::size_t end = std::min(text.find('.'), text.size());
  if (end - begin < 5) return text;
  for (std::size_t at = end - 3; at > begin; at = at > 3 ? at - 3 : 0)
    text.insert(at, " ");
  return text;
}

/// `value` in units of 10^power.
std::string label_of(double value, int power, int decimals) {
  if (value == 0) return "0";
  const std::string digits = fmt::format("{:.{}f}", value / std::pow(10, power), decimals);
  if (power == 0) return with_spaces(digits);
  return (digits == "1" ? "" : digits + "·") + "10" + superscript(power);
}

/// The power of ten that an axis up to `greatest` is labelled in.
int power_for(double greatest) {
  const int power = static_cast<int>(std::floor(std::log10(greatest) + 1e-9));
  const bool is_plain = power >= -3 && power < 6;
  return is_plain ? 0 : static_cast<int>(std::floor(power / 3.0)) * 3;
}

}  // namespace

std::string plot_number(double value) {
  if (value == 0 || !std::isfinite(value)) return value == 0 ? "0" : "?";
  // Rounded first, since 999999 may become a million.
  const double scale = std::pow(10, std::floor(std::log10(std::abs(value))) - 3);
  const double rounded = std::round(value / scale) * scale;
  const int power = power_for(std::abs(rounded));
  const double most = std::abs(rounded) / std::pow(10, power);
  const int whole = static_cast<int>(std::floor(std::log10(most) + 1e-9)) + 1;
  std::string digits =
      fmt::format("{:.{}f}", rounded / std::pow(10, power), std::max(4 - whole, 0));
  if (digits.contains('.')) digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  if (power == 0) return with_spaces(digits);
  return (digits == "1" ? "" : digits + "·") + "10" + superscript(power);
}

PlotScale::PlotScale(bool is_logarithmic, std::span<const double> values, std::size_t most_ticks)
    : is_logarithmic_(is_logarithmic) {
  bool any = false;
  for (const double value : values) {
    if (!holds(value)) continue;
    from_ = any ? std::min(from_, value) : value;
    to_ = any ? std::max(to_, value) : value;
    any = true;
  }
  if (!any) from_ = is_logarithmic ? 0.1 : 0;
  if (is_logarithmic) {
    divide_by_decades(most_ticks);
  } else {
    divide_evenly(most_ticks);
  }
}

bool PlotScale::holds(double value) const {
  return std::abs(value) <= greatest_drawn && (!is_logarithmic_ || value > 1 / greatest_drawn);
}

double PlotScale::share(double value) const {
  if (is_logarithmic_) return std::log(value / from_) / std::log(to_ / from_);
  return (value - from_) / (to_ - from_);
}

void PlotScale::divide_evenly(std::size_t most_ticks) {
  // Include zero unless all values are far from it.
  const bool is_one = from_ == to_;
  if (from_ > 0 && (is_one || from_ <= to_ / 2)) from_ = 0;
  if (to_ < 0 && (is_one || to_ >= from_ / 2)) to_ = 0;
  const double greatest = std::max(std::abs(from_), std::abs(to_));
  const double narrowest = greatest == 0 ? 1 : greatest * narrowest_share;
  if (to_ - from_ < narrowest) to_ = from_ + narrowest;
  const auto most = static_cast<double>(most_ticks);
  RoundNumber step = round_up((to_ - from_) / most);
  const auto first = [&] { return std::floor(from_ / step.value() + 1e-6); };
  const auto last = [&] { return std::ceil(to_ / step.value() - 1e-6); };
  if (last() - first() > most) step.step(1);
  const double begin = first();
  const double end = last();
  from_ = begin * step.value();
  to_ = end * step.value();
  const int power = power_for(std::max(std::abs(from_), std::abs(to_)));
  const int decimals = std::max(power - step.power, 0);
  const auto steps = static_cast<int>(end - begin);
  for (int i = 0; i <= steps; ++i) {
    const double value = (begin + i) * step.value();
    ticks_.push_back({value, label_of(value, power, decimals)});
  }
}

void PlotScale::divide_by_decades(std::size_t most_ticks) {
  const RoundNumber begin = round_down(from_);
  RoundNumber end = round_up(to_);
  if (begin.value() == end.value()) end.step(1);
  from_ = begin.value();
  to_ = end.value();
  const int numbers = (end.power - begin.power) * 3 + end.digit - begin.digit;
  const int most = static_cast<int>(most_ticks);
  // If there is no room for all round numbers, label every power of ten, or every second one, and
  // so on.
  const int stride = numbers <= most ? 1 : 3 * ((numbers / 3 + most - 1) / most);
  const bool is_wide = begin.power < -3 || end.power > 5;
  for (RoundNumber at = begin; at.value() <= to_ * (1 + 1e-9); at.step(1)) {
    if ((at.power * 3 + at.digit) % stride != 0) continue;
    const bool is_plain = !is_wide || std::abs(at.power) < 3;
    ticks_.push_back({at.value(), is_plain ? label_of(at.value(), 0, std::max(-at.power, 0))
                                           : label_of(at.value(), at.power, 0)});
  }
}

}  // namespace daymark::report
