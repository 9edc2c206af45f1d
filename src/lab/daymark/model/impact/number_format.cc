#include "daymark/model/impact/number_format.h"

#include <array>
#include <cmath>

#include <fmt/format.h>

#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

namespace {

struct WordUnit {
  std::string_view name;
  double size;
  double used_from;
};

double three_digits(double value) {
  if (!std::isnormal(value)) return value;
  const double step = std::pow(10, std::floor(std::log10(std::abs(value))) - 2);
  return std::round(value / step) * step;
}

}  // namespace

std::string rounded_words(double value) {
  constexpr std::array<WordUnit, 3> units{
      {{"trillion", 1e12, 1e12}, {"billion", 1e9, 1e9}, {"million", 1e6, 1e6}}};
  constexpr double largest_named = 1e15;
  const double rounded = three_digits(value);
  for (const WordUnit& unit : units) {
    if (rounded >= unit.used_from && rounded < largest_named)
      return fmt::format("{} {}", number_words(rounded / unit.size), unit.name);
  }
  return number_words(rounded);
}

std::string count_words(double count, std::string_view noun) {
  const std::string number = number_words(count);
  return fmt::format("{} {}{}", number, noun, number == "1" ? "" : "s");
}

std::string time_words(double seconds) {
  constexpr std::array<WordUnit, 6> units{{{"day", 86'400, 10 * 86'400},
                                           {"hour", 3600, 3600},
                                           {"minute", 60, 600},
                                           {"second", 1, 1},
                                           {"millisecond", 1e-3, 1e-3},
                                           {"microsecond", 1e-6, 1e-9}}};
  for (const WordUnit& unit : units)
    if (seconds >= unit.used_from) return count_words(three_digits(seconds / unit.size), unit.name);
  return "0 seconds";
}

std::string percent_words(double share) {
  const std::string number = rounded_words(share * 100);
  return number == "100" && share < 1 ? "more than 99.9%" : number + "%";
}

}  // namespace daymark::impact
