#include "daymark/usage/reconcile.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace daymark::usage {

namespace {

using nlohmann::ordered_json;

ordered_json comparison_json(const Comparison& one) {
  return {{"subject", one.subject},
          {"quantity", one.quantity},
          {"unit", one.unit},
          {"counted", one.counted},
          {"told", one.told ? ordered_json(*one.told) : ordered_json()},
          {"accepted", {one.accepted.low, one.accepted.high}},
          {"agrees", one.agrees()},
          {"cause", one.cause}};
}

std::string comparison_text(const Comparison& one) {
  const std::string told =
      one.told ? fmt::format("the other source reports {:.2f} {} ({:.2f} to {:.2f} would agree)",
                             *one.told, one.unit, one.accepted.low, one.accepted.high)
               : "the other source reports nothing";
  return fmt::format("{}: {}: Daymark counted {:.2f} {}, but {}.\n  Likely cause: {}.\n",
                     one.subject, one.quantity, one.counted, one.unit, told, one.cause);
}

}  // namespace

Range machine_joules(double gpu_joules, double chip_seconds) {
  constexpr double sensor_error = 0.05;
  constexpr double losses = 0.3;
  constexpr double watts_beside_a_gpu = 400;
  return {gpu_joules * (1 - sensor_error),
          gpu_joules * (1 + losses) + watts_beside_a_gpu * chip_seconds};
}

bool all_agree(const Comparisons& comparisons) {
  return std::ranges::all_of(comparisons, &Comparison::agrees);
}

std::string to_json(const Comparisons& comparisons) {
  ordered_json list = ordered_json::array();
  std::ranges::transform(comparisons, std::back_inserter(list), comparison_json);
  const ordered_json out{{"agrees", all_agree(comparisons)}, {"comparisons", std::move(list)}};
  return out.dump(2, ' ', false, ordered_json::error_handler_t::replace);
}

std::string to_text(const Comparisons& comparisons) {
  std::string out;
  for (const Comparison& one : comparisons)
    out += one.agrees() ? "" : comparison_text(one);
  return out + fmt::format("{} of {} values agree.\n",
                           std::ranges::count_if(comparisons, &Comparison::agrees),
                           comparisons.size());
}

}  // namespace daymark::usage
