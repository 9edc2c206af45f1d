#include "daymark/model/impact/diversion.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include <fmt/format.h>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

/// Limits a simulation so that it finishes within a second.
constexpr double steps_most = 1.5e6;
constexpr double runs_most = 20'000;

/// A simulated fraction, and the number of runs that it is based on.
struct SimulatedShare {
  double share = 0;
  double runs = 0;

  /// The relative error shrinks as the fraction approaches 1.
  [[nodiscard]] double tolerance() const {
    constexpr double least_missed = 1e-9;
    return tolerance_of(share * runs / (1 - share + least_missed));
  }
};

/// The sample and the diverted GPUs are interchangeable. The larger group is taken to be the first
/// GPUs of the fleet, and the smaller group gets distinct random positions until one falls among
/// them.
SimulatedShare simulate_samples(const Diversion& fleet, double sample, std::uint64_t seed) {
  const double fewer = std::min(fleet.diverted, sample);
  const double more = std::max(fleet.diverted, sample);
  if (fewer + more > fleet.chips) return {1, runs_most};
  Rng rng(seed);
  std::vector<bool> taken(static_cast<std::size_t>(fleet.chips));
  std::vector<std::size_t> places;
  const double steps = std::min(fewer, fleet.chips / more);
  SimulatedShare out{0, std::clamp(std::floor(steps_most / steps), 100.0, runs_most)};
  double found = 0;
  for (int run = 0; run < static_cast<int>(out.runs); ++run) {
    bool is_found = false;
    while (!is_found && static_cast<double>(places.size()) < fewer) {
      const std::size_t place = rng.below(taken.size());
      if (taken[place]) continue;
      taken[place] = true;
      places.push_back(place);
      is_found = static_cast<double>(place) < more;
    }
    found += is_found ? 1 : 0;
    for (const std::size_t place : places)
      taken[place] = false;
    places.clear();
  }
  out.share = found / out.runs;
  return out;
}

/// Draws the hours until a diverted GPU is detected. Its first check-in comes at a random time.
double draw_notice(Rng& rng, double noticed, double renewal) {
  const double missed =
      noticed < 1 ? std::floor(std::log1p(-rng.uniform()) / std::log1p(-noticed)) : 0;
  return (rng.uniform() + missed) * renewal;
}

struct CheckIns {
  double noticed = 0;  ///< Probability of detection per check-in.
  double renewal = 0;  ///< In hours.
  double within = 0;   ///< In hours.
};

double simulate_mean(const CheckIns& checks, std::uint64_t seed) {
  constexpr int chips = 100'000;
  Rng rng(seed);
  double sum = 0;
  for (int i = 0; i < chips; ++i)
    sum += draw_notice(rng, checks.noticed, checks.renewal);
  return sum / chips;
}

/// Simulates the probability that at least one of the GPUs diverted together is detected in time.
SimulatedShare simulate_first(const CheckIns& checks, double diverted, std::uint64_t seed) {
  Rng rng(seed);
  const double steps = std::min(diverted, 1 / checks.noticed);
  const auto chips = static_cast<std::size_t>(diverted);
  SimulatedShare out{0, std::min(runs_most, std::floor(steps_most / steps))};
  double found = 0;
  for (int run = 0; run < static_cast<int>(out.runs); ++run) {
    bool is_found = false;
    for (std::size_t chip = 0; chip < chips && !is_found; ++chip)
      is_found = draw_notice(rng, checks.noticed, checks.renewal) < checks.within;
    found += is_found ? 1 : 0;
  }
  out.share = found / out.runs;
  return out;
}

Outcome<void> check_diversion(const DiversionOptions& options) {
  DAYMARK_CHECK(check_count("--gpus", options.chips, chip_limits));
  DAYMARK_CHECK(check_count("--diverted", options.diverted, {1, options.chips}));
  DAYMARK_CHECK(check_value("--probability", options.confidence, {1e-6, 1 - 1e-12}));
  DAYMARK_CHECK(check_count("--sample", options.sample.value_or(1), {1, options.chips}));
  DAYMARK_CHECK(check_value("--detection", options.detection.value_or(1), {1e-4, 1}));
  DAYMARK_CHECK(check_value("--challenged", options.challenged, {1e-4, 1}));
  DAYMARK_CHECK(check_span("--renewal", options.renewal));
  return check_span("--detect-within", options.within);
}

void add_sample(const DiversionOptions& options, double sample, Estimate& out) {
  const Diversion fleet{options.chips, options.diverted};
  const SimulatedShare drawn = simulate_samples(fleet, sample, options.seed);
  out.summary = fmt::format(
      "If {} of {} {} diverted, inspecting {} at random reveals the diversion with a calculated "
      "probability of {}",
      number_words(options.diverted), count_words(options.chips, "GPU"),
      options.diverted > 1 ? "are" : "is", count_words(sample, "GPU"),
      percent_words(1 - probability_to_miss(fleet, sample)));
  out.figures.push_back({"sample_wanted",
                         fmt::format("GPUs to inspect to find one of {} with {:.10g} % probability",
                                     number_words(options.diverted), options.confidence * 100),
                         "",
                         sample_for(fleet, options.confidence),
                         {}});
  out.figures.push_back(
      {"found_by_sample",
       fmt::format("probability of finding one in a sample of {}", number_words(sample)), "",
       1 - probability_to_miss(fleet, sample), drawn.share, drawn.tolerance()});
}

void add_check_ins(const DiversionOptions& options, Estimate& out) {
  const CheckIns checks{*options.detection * options.challenged, hours_in(options.renewal),
                        hours_in(options.within)};
  const double count = std::floor(checks.within / checks.renewal);
  const double missed = std::log1p(-std::min(checks.noticed, 1 - 1e-15)) * count;
  const std::string within = given_span("", options.within).value;
  out.figures.push_back({"notice_mean_h", "mean time until a check-in detects a diverted GPU", "h",
                         checks.renewal / checks.noticed, simulate_mean(checks, options.seed)});
  out.summary +=
      fmt::format(", and simulated check-ins detect a diverted GPU after {} on average",
                  time_words(out.figures.back().simulated.value_or(0) * seconds_in(hours(1))));
  const SimulatedShare one = simulate_first(checks, 1, options.seed);
  out.figures.push_back({"noticed_within",
                         fmt::format("probability of detecting it within {}", within), "",
                         -std::expm1(missed), one.share, one.tolerance()});
  const SimulatedShare any = simulate_first(checks, options.diverted, options.seed);
  out.figures.push_back({"first_noticed_within",
                         fmt::format("probability of detecting any of {} in that time",
                                     number_words(options.diverted)),
                         "", -std::expm1(missed * options.diverted), any.share, any.tolerance()});
  out.given.push_back(given_number("--detection", *options.detection));
  out.given.push_back(given_number("--challenged", options.challenged));
  out.given.push_back(given_span("--renewal", options.renewal));
  out.given.push_back(given_span("--detect-within", options.within));
  out.closed_form += "; at check-ins 1 - (1-q·c)^floor(T/R), on average after R/(q·c)";
  if (!out.agrees()) {
    out.notes.emplace_back(
        "The formula assumes a full period before the first check-in. Simulated GPUs check in "
        "after half a period on average.");
  }
}

report::Plot diversion_plot(const DiversionOptions& options, double sample) {
  constexpr int steps = 60;
  constexpr int steps_of_dot = 6;
  const Diversion fleet{options.chips, options.diverted};
  const double most = std::min(options.chips, 2 * sample);
  report::PlotLine formula{"formula", {}};
  report::PlotLine drawn{"simulated", {}, true};
  for (int i = 1; i <= steps; ++i) {
    const double looked_at = std::max(1.0, std::floor(most * i / steps));
    formula.points.push_back({looked_at, 1 - probability_to_miss(fleet, looked_at)});
    if (i % steps_of_dot != 0) continue;
    drawn.points.push_back({looked_at, simulate_samples(fleet, looked_at, options.seed).share});
  }
  return {.title = "Finding diverted GPUs by sampling",
          .x = {"GPUs inspected"},
          .y = {"probability of finding at least one"},
          .lines = {std::move(formula), std::move(drawn)},
          .marks = {sample}};
}

}  // namespace

double probability_to_miss(const Diversion& fleet, double sample) {
  if (fleet.diverted + sample > fleet.chips) return 0;
  return std::exp(log_ways(fleet.chips - fleet.diverted, sample) - log_ways(fleet.chips, sample));
}

double sample_for(const Diversion& fleet, double confidence) {
  // Rounding errors in the logarithms must not make equal probabilities compare as unequal.
  constexpr double rounding = 1 + 1e-7;
  const double allowed = (1 - confidence) * rounding;
  double enough = fleet.chips - fleet.diverted + 1;
  double too_few = 0;
  while (enough - too_few > 1) {
    const double middle = std::floor((enough + too_few) / 2);
    (probability_to_miss(fleet, middle) <= allowed ? enough : too_few) = middle;
  }
  return enough;
}

Outcome<Estimate> diversion_answer(const DiversionOptions& options) {
  DAYMARK_CHECK(check_diversion(options));
  const double wanted = sample_for({options.chips, options.diverted}, options.confidence);
  const double sample = options.sample.value_or(wanted);
  Estimate out;
  out.question = "How likely is it that diverted GPUs are detected?";
  out.given = {given_number("--gpus", options.chips), given_number("--diverted", options.diverted),
               given_number("--probability", options.confidence), given_number("--sample", sample)};
  out.closed_form = "1 - C(N-D,n)/C(N,n) for a sample of n";
  out.simulation = with_seed("random samples, drawn one GPU at a time", options.seed);
  add_sample(options, sample, out);
  if (options.detection) {
    add_check_ins(options, out);
  } else {
    out.notes.emplace_back(
        "Add --detection (the probability that a check-in detects a diverted GPU) to estimate the "
        "time to detection. To measure what beacons detect under attack, run `daymark simulate "
        "attacks location`.");
  }
  out.summary += ".";
  out.notes.emplace_back("A missing GPU is not proof of diversion. See `daymark simulate alarms`.");
  out.plot = diversion_plot(options, sample);
  return out;
}

}  // namespace daymark::impact
