#include "daymark/sim/twin/plan.h"

#include "daymark/sim/twin/errors.h"

namespace daymark::twin {

namespace {

/// The simulation does not model what happens to the log and the charter after their first year.
constexpr Millis span_longest = days(366);
constexpr std::uint64_t chips_most = 10'000'000;

bool is_share(double value) {
  return value >= 0 && value <= 1;
}

bool is_rate(double value) {
  return value >= 0 && value <= 1e6;
}

/// Returns the first invalid field and its rule, or an empty string if all are valid.
std::string timing_fault(const TwinPlan& plan) {
  const Millis step = plan.step;
  if (!order::lapse_times(plan.timing))
    return "timing: the renewal interval must be above 0 and at most the validity";
  if (step.value < 60'000 || step.value % 60'000 != 0)
    return "step: must be a whole number of minutes";
  if (plan.timing.renewal.value % step.value != 0)
    return "step: must divide the renewal interval evenly";
  if (days(1).value % step.value != 0) return "step: must divide a day evenly";
  if (plan.span < step || plan.span > span_longest)
    return "span: must be between one step and 366 days";
  return plan.span.value % step.value != 0 ? "span: must be a whole number of steps" : "";
}

std::string wear_fault(const TwinPlan& plan) {
  const FailureRates& wear = plan.wear;
  const bool rates = is_rate(wear.failures) && is_rate(wear.restarts) && is_rate(wear.moves);
  if (!rates) return "wear: rates must be between 0 and one million per year";
  if (!is_share(wear.visits_lost)) return "wear.visits_lost: must be between 0 and 1";
  for (const order::Outages& one :
       {plan.outages.authority, plan.outages.log, plan.outages.witness, plan.outages.beacon}) {
    const bool fits = one.availability > 0 && one.availability <= 1 && one.mean.value >= 0;
    if (!fits) return "outages: availability must be above 0 and at most 1";
  }
  return {};
}

std::string hands_fault(const TwinPlan& plan) {
  double all = 0;
  for (const HostGroup& one : plan.hands) {
    all += one.share;
    if (!is_share(one.share)) return "hands.share: must be between 0 and 1";
    const bool ordered = one.from.value >= 0 && one.from <= one.until && one.until <= plan.span;
    if (!ordered) return "hands: must satisfy 0 <= from <= until <= span";
  }
  if (all > 1) return "hands.share: the shares must add up to at most 1";
  if (!is_share(plan.watch.inspected_a_day))
    return "watch.inspected_a_day: must be between 0 and 1";
  const bool named = !plan.suspension || is_share(plan.suspension->share);
  return named ? "" : "suspension.share: must be between 0 and 1";
}

std::string fleet_fault(const TwinPlan& plan) {
  if (plan.chips < 1 || plan.chips > chips_most) return "chips: must be between 1 and 10 million";
  if (plan.chips_a_hall < 1 || plan.chips_a_hall > 4096)
    return "chips_a_hall: must be between 1 and 4096";
  return plan.only && *plan.only >= plan.chips ? "only: must be less than the number of GPUs" : "";
}

}  // namespace

/// The failure rate comes from Llama 3 (2024): 16,384 GPUs had 419 interruptions in 54 days, of
/// which 256 were caused by a GPU or its memory. That is 0.106 per GPU per year. The other values
/// are assumptions, listed in docs/design/simulation.md.
TwinPlan usual_plan() {
  TwinPlan out;
  out.outages = {{0.999, hours(2)}, {0.999, hours(2)}, {0.99, hours(4)}, {0.99, hours(4)}};
  out.wear = {.failures = 0.106, .restarts = 12, .moves = 0.5, .visits_lost = 0.001};
  out.hands = {{"stolen", 0.001, {}, days(3), false},
               {"keeps-orders", 0.001, {}, days(1), true},
               {"under-reports", 0.001, {}, days(1), false}};
  out.suspension = PlannedSuspension{hours(24), days(2), 0.001};
  out.watch.inspected_a_day = 0.01;
  return out;
}

Outcome<void> check(const TwinPlan& plan) {
  for (const auto& fault_of : {fleet_fault, timing_fault, wear_fault, hands_fault}) {
    const std::string fault = fault_of(plan);
    if (!fault.empty()) return refuse(errc::twin_plan, "plan", fault);
  }
  return {};
}

}  // namespace daymark::twin
