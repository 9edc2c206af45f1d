#include "daymark/model/impact/outage.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

constexpr double hours_of_day = 24;

/// Returns the hours until a GPU has been powered on for `wanted` hours. It is on for the first
/// part of each day, and starts at hour `at` of the day.
double until_powered(double wanted, double powered, double at) {
  const double on = powered * hours_of_day;
  double passed = 0;
  while (wanted > 0) {
    const double rest = std::max(0.0, on - at);
    if (rest >= wanted) return passed + wanted;
    wanted -= rest;
    passed += hours_of_day - at;
    at = 0;
  }
  return passed;
}

/// Returns the sorted times at which the GPUs stop, in hours after issuing ends.
std::vector<double> simulate_stops(const StopOptions& options) {
  constexpr double drawn_most = 200'000;
  Rng rng(options.seed);
  std::vector<double> stops(static_cast<std::size_t>(std::min(options.chips, drawn_most)));
  const double renewal = hours_in(options.timing.renewal);
  const double validity = hours_in(options.timing.validity);
  for (double& stop : stops) {
    const double ended = validity - rng.uniform() * renewal;
    const double hour = rng.uniform() * hours_of_day;
    stop = ended + until_powered(hours_in(options.timing.grace), options.powered, hour);
  }
  std::ranges::sort(stops);
  return stops;
}

report::Plot stop_plot(const order::LapseTimes& times, const std::vector<double>& stops) {
  constexpr std::size_t dots = 20;
  const double end = std::max(stops.back(), hours_in(times.last)) * 1.05;
  report::PlotLine formula{"formula", {{0, 0}, {hours_in(times.first), 0}}};
  formula.points.push_back({hours_in(times.last), 100});
  formula.points.push_back({end, 100});
  report::PlotLine drawn{"simulated", {}, true};
  for (std::size_t i = 0; i <= dots; ++i) {
    const std::size_t at = i * (stops.size() - 1) / dots;
    const double share = static_cast<double>(at + 1) / static_cast<double>(stops.size());
    drawn.points.push_back({stops[at], share * 100});
  }
  return {.title = "GPUs stopped over time",
          .x = {"hours since issuing stopped"},
          .y = {"% of GPUs that have stopped"},
          .lines = {std::move(formula), std::move(drawn)},
          .marks = {hours_in(times.median)}};
}

EstimatedValue figure_of(const char* name, const char* text, Millis formula, double drawn) {
  return {name, text, "h", hours_in(formula), drawn};
}

}  // namespace

Outcome<Estimate> stop_answer(const StopOptions& options) {
  DAYMARK_CHECK(check_count("--gpus", options.chips, chip_limits));
  DAYMARK_CHECK(check_value("--powered", options.powered, {0.01, 1}));
  DAYMARK_CHECK(check_timing(options.timing));
  order::RenewalTiming timing = options.timing;
  const double grace = static_cast<double>(timing.grace.value) / options.powered;
  timing.grace.value = std::llround(grace);
  DAYMARK_TRY(const order::LapseTimes times, about(order::lapse_times(timing), "simulate stop"));
  const std::vector<double> stops = simulate_stops(options);
  const double middle = (stops[stops.size() / 2] + stops[(stops.size() - 1) / 2]) / 2;

  Estimate out;
  out.question = "When does the fleet stop after licences are no longer issued?";
  const double hour = seconds_in(hours(1));
  out.summary = fmt::format(
      "In a simulation of {}{} with licences valid for {} and a grace period of {}, the first GPU "
      "stops {} after issuing ends and the last after {}.",
      count_words(options.chips, "GPU"),
      options.powered < 1 ? ", powered " + percent_words(options.powered) + " of the time," : "",
      span_words(options.timing.validity), span_words(options.timing.grace),
      time_words(stops.front() * hour), time_words(stops.back() * hour));
  out.given = {
      given_number("--gpus", options.chips), given_span("--renewal", options.timing.renewal),
      given_span("--validity", options.timing.validity),
      given_span("--grace", options.timing.grace), given_number("--powered", options.powered)};
  out.figures = {
      figure_of("first_stop_h", "the first GPU stops after", times.first, stops.front()),
      figure_of("median_stop_h", "half of them have stopped after", times.median, middle),
      figure_of("last_stop_h", "the last one stops after", times.last, stops.back())};
  out.closed_form = "evenly from V-R+G to V+G; the grace period G counts only powered-on time";
  out.simulation =
      with_seed("individual GPUs, each last renewed at a different time", options.seed);
  if (!out.agrees()) {
    out.notes.emplace_back(
        "The formula spreads a GPU's powered-off hours evenly. Simulated GPUs are off for one "
        "continuous period each day, so some stop earlier and some later.");
  }
  out.notes.emplace_back(
      "The time until the first stop is also the longest outage that stops no GPU. See `daymark "
      "simulate grace`.");
  out.plot = stop_plot(times, stops);
  return out;
}

}  // namespace daymark::impact
