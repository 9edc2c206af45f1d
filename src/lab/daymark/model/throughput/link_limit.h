// Calculates how much a bandwidth limit between GPUs slows down a training step.
#pragma once

#include <cstdint>
#include <vector>

#include "daymark/model/throughput/estimate.h"

namespace daymark::throughput {

/// The most that a port may send, in GB/s one way; 0 means no limit. A rule that counts both
/// directions states twice this number.
struct LinkLimit {
  double scale_up_gb_per_s = 0;
  double scale_out_gb_per_s = 0;
};

struct LimitedStep {
  Step step;
  StepEstimate estimate;
};

/// Slowdowns are fractions: 0.23 means 23% more time.
struct LinkLimitCost {
  LimitedStep free;
  LimitedStep limited;  ///< Uses the same layout.

  [[nodiscard]] double slowdown() const;
  [[nodiscard]] double estimated_slowdown() const;
};

struct LinkLimitPoint {
  double gb_per_s = 0;  ///< One way.
  double slowdown = 0;
  double estimated_slowdown = 0;
};

/// All sizes in `layout` must be set, as they are in a Step. Errors: those of step_of(), and
/// errc::usage_wrong if a limit is negative or above the link's bandwidth.
[[nodiscard]] Outcome<LinkLimitCost> cost_of(const Training& training, const Layout& layout,
                                             const StepWork& work, const LinkLimit& limit);

enum class LinkKind : std::uint8_t { scale_up, scale_out };

/// Returns the slowdown for a range of limits on one kind of link, from its full rate down to one
/// sixteenth of it.
[[nodiscard]] Outcome<std::vector<LinkLimitPoint>> cost_curve(const Training& training,
                                                              const Layout& layout,
                                                              const StepWork& work, LinkKind kind);

}  // namespace daymark::throughput
