#include "daymark/model/impact/alerts.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

constexpr std::size_t misses_most = 12;

double check_ins_of_year(const AlertOptions& options) {
  return hours_of_year / hours_in(options.renewal);
}

/// N (8760/R) f^k (1-f), because a run of k losses starts after a successful check-in.
double false_alarms(const AlertOptions& options, double misses) {
  return options.chips * check_ins_of_year(options) * std::pow(options.loss, misses) *
         (1 - options.loss);
}

/// Counts the runs of lost check-ins by length.
struct SimulatedLosses {
  double years = 0;                            ///< Years simulated for the whole fleet.
  std::array<double, misses_most + 1> runs{};  ///< Element k counts the runs that reached length k.

  [[nodiscard]] double per_year(std::size_t misses) const { return runs.at(misses) / years; }
};

/// Simulates one year for each GPU in turn, skipping from one lost check-in to the next.
SimulatedLosses simulate_losses(const AlertOptions& options) {
  constexpr int losses = 3'000'000;
  Rng rng(options.seed);
  const double of_chip = check_ins_of_year(options);
  const double kept = std::log1p(-options.loss);
  SimulatedLosses out;
  std::size_t run = 0;
  double chips = 0;
  double at = 0;
  for (int i = 0; i < losses; ++i) {
    const double between = std::floor(std::log1p(-rng.uniform()) / kept);
    at += between + 1;
    run = between > 0 ? 1 : run + 1;
    if (at > of_chip) {
      const double passed = std::floor(at / of_chip);
      chips += passed;
      at -= passed * of_chip;
      run = 1;
    }
    if (run <= misses_most) ++out.runs.at(run);
  }
  out.years = (chips + at / of_chip) / options.chips;
  return out;
}

/// Simulates a year of hardware failures. A replacement GPU can also fail.
double simulate_failures(const AlertOptions& options) {
  constexpr double drawn_most = 300'000;
  Rng rng(options.seed);
  const double drawn = std::min(options.chips, drawn_most);
  double broken = 0;
  for (std::size_t chip = 0; chip < static_cast<std::size_t>(drawn); ++chip) {
    double at = rng.exponential(1 / options.yearly_failures);
    while (at < 1) {
      ++broken;
      at += rng.exponential(1 / options.yearly_failures);
    }
  }
  return broken * options.chips / drawn;
}

/// The smallest number of misses that gives at most one false alert per year.
double misses_for_one(const AlertOptions& options) {
  double misses = 1;
  while (false_alarms(options, misses) > 1)
    ++misses;
  return misses;
}

Outcome<void> check_alarms(const AlertOptions& options) {
  DAYMARK_CHECK(check_count("--gpus", options.chips, chip_limits));
  DAYMARK_CHECK(check_span("--renewal", options.renewal));
  DAYMARK_CHECK(check_value("--loss", options.loss, {1e-6, 0.9}));
  DAYMARK_CHECK(check_count("--misses", options.misses, {1, misses_most}));
  DAYMARK_CHECK(check_value("--yearly-failures", options.yearly_failures, {1e-9, 1}));
  return check_value("--diversions", options.yearly_diversions, {0, options.chips});
}

void add_causes(const AlertOptions& options, const SimulatedLosses& losses, Estimate& out) {
  const double lost = false_alarms(options, options.misses);
  const double broken = options.chips * options.yearly_failures;
  const auto misses = static_cast<std::size_t>(options.misses);
  EstimatedValue by_loss{
      "false_alarms_per_year", "alerts caused by lost messages", "a year", lost, {}};
  if (losses.runs.at(misses) > 0) {
    by_loss.simulated = losses.per_year(misses);
    by_loss.tolerance = tolerance_of(losses.runs.at(misses));
  } else {
    out.notes.push_back(fmt::format("Lost messages caused no alert in {} simulated years.",
                                    number_words(losses.years)));
  }
  out.figures.push_back(std::move(by_loss));
  out.figures.push_back({"failures_per_year", "alerts caused by GPU failures", "a year", broken,
                         simulate_failures(options),
                         tolerance_of(std::min(broken, 300'000 * options.yearly_failures))});
  out.figures.push_back(
      {"failures_per_day", "base rate of GPU failures", "a day", broken / days_of_year, {}});
  const double all = lost + broken + options.yearly_diversions;
  out.figures.push_back({"diverted_share",
                         "fraction of alerts caused by a diversion",
                         "",
                         options.yearly_diversions / all,
                         {}});
}

report::Plot alarms_plot(const AlertOptions& options, const SimulatedLosses& losses) {
  constexpr std::size_t shown = 8;
  constexpr double events_least = 10;
  report::PlotLine lost{"lost messages", {}};
  report::PlotLine broken{"failed GPUs", {}};
  report::PlotLine drawn{"lost messages, simulated", {}, true};
  for (std::size_t count = 1; count <= shown; ++count) {
    const auto misses = static_cast<double>(count);
    lost.points.push_back({misses, false_alarms(options, misses)});
    broken.points.push_back({misses, options.chips * options.yearly_failures});
    if (losses.runs.at(count) >= events_least)
      drawn.points.push_back({misses, losses.per_year(count)});
  }
  return {.title = "Alerts that are not caused by theft",
          .x = {"consecutive missed check-ins that trigger an alert"},
          .y = {"alerts per year", true},
          .lines = {std::move(lost), std::move(broken), std::move(drawn)},
          .marks = {options.misses}};
}

}  // namespace

Outcome<Estimate> alarms_answer(const AlertOptions& options) {
  DAYMARK_CHECK(check_alarms(options));
  const SimulatedLosses losses = simulate_losses(options);
  Estimate out;
  out.question = "How many alerts about unresponsive GPUs are false?";
  out.summary = fmt::format(
      "If {} of check-ins are lost and an alert follows {} in a row, a fleet of {} raises an "
      "estimated {} false alerts a year from lost messages and {} from failed GPUs.",
      percent_words(options.loss), count_words(options.misses, "missed check-in"),
      count_words(options.chips, "GPU"), rounded_words(false_alarms(options, options.misses)),
      rounded_words(options.chips * options.yearly_failures));
  out.given = {given_number("--gpus", options.chips),
               given_span("--renewal", options.renewal),
               given_number("--loss", options.loss),
               given_number("--misses", options.misses),
               given_number("--yearly-failures", options.yearly_failures * 100),
               given_number("--diversions", options.yearly_diversions)};
  add_causes(options, losses, out);
  out.figures.push_back({"misses_wanted",
                         "--misses for at most one lost-message alert a year",
                         "",
                         misses_for_one(options),
                         {}});
  out.figures.push_back({"alarm_after_h",
                         "time until a missing GPU triggers an alert",
                         "h",
                         (options.misses - 0.5) * hours_in(options.renewal),
                         {}});
  out.closed_form = "N·(8760/R)·f^k·(1-f) from lost messages, N·h from failed GPUs";
  out.simulation = with_seed("individual messages and failures", options.seed);
  out.notes.emplace_back(
      "An unresponsive GPU is not in itself evidence of diversion. Real networks lose messages in "
      "bursts, which causes more alerts than this estimate.");
  out.plot = alarms_plot(options, losses);
  return out;
}

}  // namespace daymark::impact
