#include "daymark/model/throughput/link_limit.h"

#include <cmath>

#include <fmt/format.h>

#include "daymark/base/errors.h"

namespace daymark::throughput {

namespace {

Outcome<double> limited_rate(double rate, double limit, const char* option) {
  if (limit == 0) return rate;
  if (limit > 0 && limit <= rate) return limit;
  return refuse(errc::usage_wrong, option,
                fmt::format("{} is {:g} GB/s, but it must be above 0 and at most the link's "
                            "one-way bandwidth of {:g} GB/s.",
                            option, limit, rate));
}

Outcome<LimitedStep> measured(const Training& training, const Layout& layout,
                              const StepWork& work) {
  LimitedStep out;
  DAYMARK_TRY(out.step, step_of(training, layout, work));
  DAYMARK_TRY(out.estimate, estimate_of(training, out.step, work));
  return out;
}

}  // namespace

double LinkLimitCost::slowdown() const {
  return limited.step.time_s() / free.step.time_s() - 1;
}

double LinkLimitCost::estimated_slowdown() const {
  return limited.estimate.time_s() / free.estimate.time_s() - 1;
}

Outcome<LinkLimitCost> cost_of(const Training& training, const Layout& layout, const StepWork& work,
                               const LinkLimit& limit) {
  Training under = training;
  DAYMARK_TRY(under.fabric.scale_up.gb_per_s,
              limited_rate(training.fabric.scale_up.gb_per_s, limit.scale_up_gb_per_s,
                           "--scale-up-gb-per-s"));
  DAYMARK_TRY(under.fabric.scale_out.gb_per_s,
              limited_rate(training.fabric.scale_out.gb_per_s, limit.scale_out_gb_per_s,
                           "--scale-out-gb-per-s"));
  LinkLimitCost out;
  DAYMARK_TRY(out.free, measured(training, layout, work));
  DAYMARK_TRY(out.limited, measured(under, layout, work));
  return out;
}

Outcome<std::vector<LinkLimitPoint>> cost_curve(const Training& training, const Layout& layout,
                                                const StepWork& work, LinkKind kind) {
  const bool is_up = kind == LinkKind::scale_up;
  const fabric::Port& port = is_up ? training.fabric.scale_up : training.fabric.scale_out;
  constexpr int points = 17;
  constexpr double points_an_octave = 4;
  std::vector<LinkLimitPoint> out;
  for (int i = 0; i < points; ++i) {
    const double rate = port.gb_per_s / std::exp2(i / points_an_octave);
    const LinkLimit limit = is_up ? LinkLimit{rate, 0} : LinkLimit{0, rate};
    DAYMARK_TRY(const LinkLimitCost cost, cost_of(training, layout, work, limit));
    out.push_back({rate, cost.slowdown(), cost.estimated_slowdown()});
  }
  return out;
}

}  // namespace daymark::throughput
