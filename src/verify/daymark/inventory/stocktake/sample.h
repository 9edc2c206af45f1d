// Draws the GPUs that an auditor inspects physically. This is a discovery sample, drawn without
// replacement.
#pragma once

#include <vector>

#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// Both values are percentages above 0 and below 100.
struct SamplePlan {
  double confidence = 95;
  double tolerance = 5;  ///< The share of absent GPUs that the sample must detect.
};

/// Returns `plan.tolerance` percent of `population`, rounded up.
[[nodiscard]] std::size_t tolerated_count(std::size_t population, const SamplePlan& plan);

/// Returns the smallest sample that finds an absent GPU with `plan.confidence` if tolerated_count
/// GPUs are absent. It uses the hypergeometric distribution.
[[nodiscard]] std::size_t sample_size(std::size_t population, const SamplePlan& plan);

/// Returns how many random draws from `population` include one of `marked` with `confidence`
/// percent.
[[nodiscard]] std::size_t draws_to_find(std::size_t marked, std::size_t population,
                                        double confidence);

struct Sample {
  std::size_t population = 0;           ///< The number of rows that are proved or reported.
  std::vector<const GpuResult*> drawn;  ///< Sorted by site and host. They point into the result.
};

/// The same result always gives the same sample. Hosts can't predict it without the list's salt.
[[nodiscard]] Sample draw_sample(const StocktakeResult& result, const SamplePlan& plan);

}  // namespace daymark::stocktake
