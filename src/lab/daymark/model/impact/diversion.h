// Estimates the probability of detecting diverted GPUs, by inspecting a sample or by challenging
// GPUs when they check in.
#pragma once

#include <cstdint>
#include <optional>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

struct DiversionOptions {
  double chips = 10'000;
  double diverted = 10;
  double confidence = 0.95;         ///< Required probability of finding at least one.
  std::optional<double> sample;     ///< GPUs inspected. By default, enough for `confidence`.
  std::optional<double> detection;  ///< Probability that a challenge detects a diverted GPU.
  double challenged = 1;            ///< Fraction of check-ins that include a challenge.
  Millis renewal = hours(6);        ///< Time between two check-ins of a GPU.
  Millis within = days(30);
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value, which names the option.
[[nodiscard]] Outcome<Estimate> diversion_answer(const DiversionOptions& options);

/// The size of a fleet, and how many of its GPUs were diverted.
struct Diversion {
  double chips = 0;
  double diverted = 0;
};

/// Returns the probability that a random sample of this size contains no diverted GPU.
[[nodiscard]] double probability_to_miss(const Diversion& fleet, double sample);

/// Returns the smallest sample size that contains a diverted GPU with the given probability.
[[nodiscard]] double sample_for(const Diversion& fleet, double confidence);

}  // namespace daymark::impact
