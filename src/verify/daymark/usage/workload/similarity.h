// Classifies a window by its similarity to the runs in a model.
//
// The method is naive Bayes. The density of a feature in a class is a sum of normal distributions,
// one around each known run, plus a constant for unknown kinds of run. Far from all known runs, all
// classes are therefore equally likely. They are also equally likely if tensor activity was not
// recorded, because inference at light load keeps memory as busy as training does.
#pragma once

#include <array>
#include <span>

#include "daymark/usage/workload/model.h"

namespace daymark::workload {

/// The probabilities of training, inference and other, with equal priors. They add up to 1.
using Similarity = std::array<double, learnt_workloads>;

[[nodiscard]] Similarity likeness_of(const Features& figures, std::span<const KnownRun> runs,
                                     const Variety& variety);

/// Returns the nearest of the runs that have all the given features, or null if there is none.
[[nodiscard]] const KnownRun* closest_run(const Features& figures, std::span<const KnownRun> runs,
                                          const Variety& variety);

/// Returns the most likely class, or `undecided` if its probability is below `least`.
[[nodiscard]] Workload decide(const Similarity& likeness, double least);

}  // namespace daymark::workload
