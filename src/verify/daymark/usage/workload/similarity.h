// Which class a window is like, by the runs that a model knows.
//
// Naive Bayes: each figure speaks for itself. How often a class shows a value is a sum of normal
// curves, one about each known run, and a share for runs that look like none of these: far from all
// of them no class is likelier than another. Nor is one without tensor activity: serving at light
// load keeps memory as busy as training does.
#pragma once

#include <array>
#include <span>

#include "daymark/usage/workload/model.h"

namespace daymark::workload {

/// Probabilities of training, inference and other, all equally likely before; they add up to 1.
using Similarity = std::array<double, learnt_workloads>;

[[nodiscard]] Similarity likeness_of(const Features& figures, std::span<const KnownRun> runs,
                                     const Variety& variety);

/// The run whose figures are nearest, of those that have all that are given; or null.
[[nodiscard]] const KnownRun* closest_run(const Features& figures, std::span<const KnownRun> runs,
                                          const Variety& variety);

/// The likeliest class, or undecided where none has the least probability.
[[nodiscard]] Workload decide(const Similarity& likeness, double least);

}  // namespace daymark::workload
