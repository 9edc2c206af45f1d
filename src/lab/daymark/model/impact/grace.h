// How much grace saves every honest chip when issuing fails, and what a given grace risks.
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
  order::Outages outages{0.9999, hours(1)};  ///< of issuing as a whole
  std::optional<Quorum> quorum;              ///< if given, the outages are those of its signers
  double risk = 1e-9;                        ///< that a chip lapses within a year
  double loss = 0.01;  ///< share of a chip's own tries to renew that fail while issuing works
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value with the option.
[[nodiscard]] Outcome<Estimate> grace_answer(const GraceOptions& options);

/// Tries that are all lost with a probability of at most `risk`, each with the probability `loss`.
[[nodiscard]] double tries_for(double loss, double risk);

}  // namespace daymark::impact
