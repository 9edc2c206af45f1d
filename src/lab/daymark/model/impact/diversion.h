// How likely it is to notice that chips were diverted: by looking at a sample of them, or by what
// their check-ins show.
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
  double confidence = 0.95;         ///< wanted probability to find at least one
  std::optional<double> sample;     ///< chips looked at; if absent, as many as the confidence needs
  std::optional<double> detection;  ///< that a diverted chip is noticed at a check-in that looks
  double challenged = 1;            ///< share of check-ins that look
  Millis renewal = hours(6);        ///< from one check-in of a chip to the next
  Millis within = days(30);
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value with the option.
[[nodiscard]] Outcome<Estimate> diversion_answer(const DiversionOptions& options);

/// A fleet with some chips that are not where they should be.
struct Diversion {
  double chips = 0;
  double diverted = 0;
};

/// Probability that a random sample of so many chips holds none that was diverted.
[[nodiscard]] double probability_to_miss(const Diversion& fleet, double sample);

/// The smallest sample that holds a diverted chip with that probability.
[[nodiscard]] double sample_for(const Diversion& fleet, double confidence);

}  // namespace daymark::impact
