// Estimates how much a bandwidth limit between GPUs slows down a training job.
#pragma once

#include <string>

#include "daymark/model/impact/estimate.h"
#include "daymark/model/throughput/link_limit.h"

namespace daymark::impact {

struct LinkLimitQuery {
  std::string system_name;  ///< The system as the user named it; repeated in the result.
  throughput::Training training;
  throughput::Layout layout;  ///< Sizes that are 0 are chosen by throughput::best_step().
  throughput::StepWork work;
  throughput::LinkLimit limit;
};

/// The plot varies the scale-up limit if there is one, and otherwise the scale-out limit.
/// Errors: those of throughput::best_step() and throughput::cost_of().
[[nodiscard]] Outcome<Estimate> estimate_link_limit(const LinkLimitQuery& query);

}  // namespace daymark::impact
