#include "daymark/usage/reconcile/reconcile.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"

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
          {"cause", one.cause},
          {"conclusive", one.is_conclusive}};
}

std::string comparison_text(const Comparison& one) {
  if (!one.is_conclusive) {
    return fmt::format("{}: {} could not be compared, because {}.\n", sanitise(one.subject),
                       one.quantity, one.cause);
  }
  const std::string told =
      one.told ? fmt::format("the other source reports {:.2f} {} ({:.2f} to {:.2f} would agree)",
                             *one.told, one.unit, one.accepted.low, one.accepted.high)
               : "the other source reports nothing";
  return fmt::format("{}: {}: Daymark counted {:.2f} {}, but {}.\n  Likely cause: {}.\n",
                     sanitise(one.subject), one.quantity, one.counted, one.unit, told, one.cause);
}

ordered_json comparisons_json(const Comparisons& comparisons) {
  ordered_json list = ordered_json::array();
  std::ranges::transform(comparisons, std::back_inserter(list), comparison_json);
  return {{"agrees", all_agree(comparisons)}, {"comparisons", std::move(list)}};
}

std::string differences_text(const Comparisons& comparisons) {
  constexpr std::size_t shown_max = 20;
  std::string out;
  std::size_t count = 0;
  for (const Comparison& one : comparisons) {
    if (!one.agrees() && ++count <= shown_max) out += comparison_text(one);
  }
  if (count <= shown_max) return out;
  return out + fmt::format("Use --json to see the other {} differences.\n", count - shown_max);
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
  return print_json(comparisons_json(comparisons), 2);
}

std::string to_text(const Comparisons& comparisons) {
  if (comparisons.empty()) return "There were no values to compare.\n";
  return differences_text(comparisons) +
         fmt::format("{} of {} values agree.\n",
                     std::ranges::count_if(comparisons, &Comparison::agrees), comparisons.size());
}

bool Reconciliation::is_complete() const {
  return !(accounting && accounting->may_be_incomplete()) && !(power && power->may_be_incomplete());
}

std::string to_json(const Reconciliation& reconciliation) {
  const auto& [comparisons, accounting, power] = reconciliation;
  ordered_json out = comparisons_json(comparisons);
  out["complete"] = reconciliation.is_complete();
  if (!reconciliation.is_complete()) out["agrees"] = false;
  if (accounting) out["input"] = printed_json(daymark::to_json(*accounting));
  if (power) {
    out[accounting ? "power_input" : "input"] = printed_json(daymark::to_json(*power));
  }
  return print_json(out, 2);
}

std::string to_text(const Reconciliation& reconciliation, Language language) {
  const auto& [comparisons, accounting, power] = reconciliation;
  std::string out;
  if (accounting) out += "Slurm's accounting:\n" + daymark::to_text(*accounting, language);
  if (power) out += "Power log:\n" + daymark::to_text(*power, language);
  if (reconciliation.is_complete()) return out + to_text(comparisons);
  return out + differences_text(comparisons) +
         fmt::format(
             "The comparison is incomplete, for the reasons above. "
             "Values compared: {}. Differences: {}.\n",
             std::ranges::count_if(comparisons, &Comparison::is_conclusive),
             std::ranges::count_if(comparisons, &Comparison::differs));
}

}  // namespace daymark::usage
