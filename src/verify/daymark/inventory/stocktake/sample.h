// The accelerators that an auditor inspects by hand: a discovery sample, drawn without replacement.
#pragma once

#include <vector>

#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// Both are percentages above 0 and below 100.
struct SamplePlan {
  double confidence = 95;
  double tolerance = 5;  ///< the share of absent accelerators that the sample must not miss
};

/// `plan.tolerance` of `population`, rounded up.
[[nodiscard]] std::size_t tolerated_count(std::size_t population, const SamplePlan& plan);

/// The smallest sample that finds an absent accelerator with `plan.confidence` if tolerated_count
/// of them are absent (the hypergeometric distribution).
[[nodiscard]] std::size_t sample_size(std::size_t population, const SamplePlan& plan);

struct Sample {
  std::size_t population = 0;           ///< the rows that are proved or reported
  std::vector<const GpuResult*> drawn;  ///< by hall and host; views into the judgement
};

/// The same judgement gives the same sample, and hosts can't predict it without the list's salt.
[[nodiscard]] Sample draw_sample(const StocktakeResult& judgement, const SamplePlan& plan);

}  // namespace daymark::stocktake
