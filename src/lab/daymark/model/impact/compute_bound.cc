#include "daymark/model/impact/compute_bound.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <vector>

#include <fmt/format.h>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

constexpr double joules_of_kwh = 3.6e6;
constexpr double tera = 1e12;

/// The ridge point of the roofline: the operations per byte that saturate both memory and compute.
double ridge_point(const ChipLimits& chip) {
  return chip.flop_per_s / *chip.bytes_per_s;
}

/// The maximum operations per second.
double roofline(const ChipLimits& chip, double intensity) {
  return std::min(chip.flop_per_s, intensity * *chip.bytes_per_s);
}

/// Returns the operations per second of a program that has many small parts, some limited by memory
/// and others by compute. Their intensities vary by a factor of e, and their mean is `intensity`.
double simulate_parts(const ChipLimits& chip, double intensity, std::uint64_t seed) {
  constexpr int parts = 50'000;
  Rng rng(seed);
  std::vector<double> of_part(parts);
  double sum = 0;
  for (double& one : of_part) {
    const double turn = 2 * std::numbers::pi * rng.uniform();
    const double normal = std::sqrt(2 * rng.exponential(1)) * std::cos(turn);
    sum += one = std::exp(normal);
  }
  const double scale = intensity * parts / sum;
  double seconds = 0;
  for (const double one : of_part)
    seconds += std::max(one * scale / chip.flop_per_s, 1 / *chip.bytes_per_s);
  return intensity * parts / seconds;
}

Outcome<void> check_used(const ComputeBoundOptions& options) {
  DAYMARK_CHECK(check_count("--gpus", options.chips, chip_limits));
  DAYMARK_CHECK(check_span("--time", options.time));
  DAYMARK_CHECK(check_value("--busy", options.busy, share_limits));
  DAYMARK_CHECK(check_value("--intensity", options.intensity.value_or(1), {1e-3, 1e9}));
  DAYMARK_CHECK(check_value("--energy", options.energy_kwh.value_or(0), {0, 1e15}));
  return check_value("--declared", options.declared.value_or(0), {0, 1e40});
}

struct Bounds {
  /// The bound from time, and from memory if the intensity is known.
  double sure = 0;
  std::optional<double> by_energy;  ///< Only an estimate.
};

Bounds add_bounds(const ComputeBoundOptions& options, Estimate& out) {
  const ChipLimits& chip = options.chip;
  const double seconds = options.chips * seconds_in(options.time) * options.busy;
  Bounds most{chip.flop_per_s * seconds, {}};
  out.figures.push_back({"peak_flop", "at peak performance throughout", "FLOP", most.sure, {}});
  if (chip.bytes_per_s) {
    const double intensity = options.intensity.value_or(ridge_point(chip));
    const double bound = roofline(chip, intensity) * seconds;
    out.figures.push_back({"roofline_flop",
                           fmt::format("at {} operations per byte", number_words(intensity)),
                           "FLOP", bound, simulate_parts(chip, intensity, options.seed) * seconds});
    if (options.intensity) most.sure = std::min(most.sure, bound);
  }
  if (options.energy_kwh && chip.watts) {
    most.by_energy = chip.flop_per_s * *options.energy_kwh * joules_of_kwh / *chip.watts;
    out.figures.push_back(
        {"energy_flop", "with that energy, at data sheet efficiency", "FLOP", *most.by_energy, {}});
    out.notes.emplace_back(
        "The energy limit is an estimate, because a GPU at a lower clock speed may do more work "
        "per joule.");
  }
  return most;
}

void add_counted(const CountedFlop& counted, Estimate& out) {
  out.figures.push_back(
      {"counted_low_flop", "counted by telemetry, at least", "FLOP", counted.low, {}});
  out.figures.push_back(
      {"counted_high_flop", "counted by telemetry, at most", "FLOP", counted.high, {}});
}

/// Returns whether the declaration is plausible. If it is not, a note explains why.
bool check_declaration(const ComputeBoundOptions& options, const Bounds& most, Estimate& out) {
  if (!options.declared) return true;
  const double declared = *options.declared;
  const CountedFlop counted = options.counted.value_or(CountedFlop{0, most.sure});
  const double high = std::min(most.sure, counted.high);
  out.figures.push_back({"declared_flop", "declared", "FLOP", declared, {}});
  out.figures.push_back({"undeclared_flop",
                         "possible undeclared operations, at most",
                         "FLOP",
                         std::max(0.0, high - declared),
                         {}});
  if (declared > most.by_energy.value_or(declared)) {
    out.notes.emplace_back(
        "More was declared than that energy allows according to the data sheet.");
  }
  if (declared > high) {
    out.notes.emplace_back(
        "More was declared than these GPUs could have computed. The GPUs, the time or the "
        "declaration must be wrong.");
  }
  if (declared < counted.low) out.notes.emplace_back("Less was declared than telemetry counted.");
  return declared <= high && declared >= counted.low;
}

std::string used_summary(const ComputeBoundOptions& options, const Bounds& most, bool fits) {
  const ChipLimits& chip = options.chip;
  std::string out = fmt::format(
      "Based on the data sheet, {} could have computed at most an estimated {} {}operations in {}",
      count_words(options.chips, (chip.full_name.empty() ? chip.name : chip.full_name) + " GPU"),
      rounded_words(most.sure), chip.precision.empty() ? "" : chip.precision + " ",
      span_words(options.time));
  if (options.intensity) {
    out += fmt::format(" at {} per byte of memory traffic",
                       count_words(*options.intensity, "operation"));
  }
  if (options.busy < 1)
    out += fmt::format(" while busy {} of the time", percent_words(options.busy));
  if (options.counted) {
    out += fmt::format(", and telemetry counted {} to {}", rounded_words(options.counted->low),
                       rounded_words(options.counted->high));
  }
  if (!options.declared) return out + ".";
  return fmt::format("{}, so the declared {} operations are {} with these numbers.", out,
                     rounded_words(*options.declared), fits ? "consistent" : "inconsistent");
}

void add_given(const ComputeBoundOptions& options, Estimate& out) {
  out.given = {{"--gpu-model", options.chip.name},
               given_number("--gpus", options.chips),
               given_span("--time", options.time),
               given_number("--busy", options.busy)};
  if (options.intensity) out.given.push_back(given_number("--intensity", *options.intensity));
  if (options.energy_kwh) out.given.push_back(given_number("--energy", *options.energy_kwh));
  if (options.declared) out.given.push_back(given_number("--declared", *options.declared));
}

report::Plot used_plot(const ComputeBoundOptions& options) {
  constexpr int steps = 8;
  report::Plot out{.title = fmt::format("What one {} can compute", options.chip.name),
                   .x = {"operations per byte of memory traffic", true},
                   .y = {"10^12 operations per second", true},
                   .lines = {}};
  if (!options.chip.bytes_per_s) return out;
  const double balance = ridge_point(options.chip);
  report::PlotLine bound{"roofline", {}};
  report::PlotLine drawn{"simulated programs", {}, true};
  for (int i = -steps; i <= steps; ++i) {
    const double intensity = balance * std::pow(2, i);
    bound.points.push_back({intensity, roofline(options.chip, intensity) / tera});
    if (i % 2 != 0) continue;
    const double rate = simulate_parts(options.chip, intensity, options.seed);
    drawn.points.push_back({intensity, rate / tera});
  }
  out.lines = {std::move(bound), std::move(drawn)};
  out.marks = {options.intensity.value_or(balance)};
  return out;
}

}  // namespace

Outcome<ComputeBound> used_answer(const ComputeBoundOptions& options) {
  DAYMARK_CHECK(check_used(options));
  ComputeBound out;
  Estimate& answer = out.answer;
  answer.question = "How much could the GPUs have computed, compared with what was declared?";
  add_given(options, answer);
  const Bounds most = add_bounds(options, answer);
  answer.closed_form =
      "FLOP <= F·t, <= I·BW·t, <= F·E/W, where t is the total busy time of all GPUs";
  if (options.chip.bytes_per_s) {
    answer.simulation =
        with_seed("programs with many phases of different arithmetic intensity", options.seed);
  }
  if (!answer.agrees()) {
    answer.notes.emplace_back(
        "The roofline applies to the average intensity. Programs have memory-bound and "
        "compute-bound phases, so they stay below it.");
  }
  if (options.counted) add_counted(*options.counted, answer);
  out.fits = check_declaration(options, most, answer);
  answer.summary = used_summary(options, most, out.fits);
  answer.plot = used_plot(options);
  return out;
}

}  // namespace daymark::impact
