// Estimates the grace period that keeps compliant GPUs running through outages, and the risk of a
// given grace period.
#pragma once

#include <cstdint>
#include <optional>

#include "daymark/base/failure.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/model/impact/quorum.h"
#include "daymark/order/lapse.h"

namespace daymark::impact {

struct GraceOptions {
  order::RenewalTiming timing{hours(6), hours(24), hours(48)};
  order::Outages outages{0.9999, hours(1)};  ///< Periods in which no licences can be issued.
  std::optional<Quorum> quorum;              ///< If set, the outages are derived from it.
  /// Acceptable probability per year that a licence lapses.
  double risk = 1e-9;
  double loss = 0.01;  ///< Fraction of renewal attempts that fail outside an outage.
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value, which names the option.
[[nodiscard]] Outcome<Estimate> grace_answer(const GraceOptions& options);

/// Returns how many attempts are needed so that all of them fail with a probability of at most
/// `risk`. Each attempt fails with the probability `loss`.
[[nodiscard]] double tries_for(double loss, double risk);

}  // namespace daymark::impact
