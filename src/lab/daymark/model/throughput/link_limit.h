// What a limit on the links between accelerators costs a training job.
#pragma once

#include <cstdint>
#include <vector>

#include "daymark/model/throughput/estimate.h"

namespace daymark::throughput {

/// The most that a port may send, in 10^9 bytes a second one way; 0: no limit. Rules that count
/// both directions name twice as much.
struct LinkLimit {
  double scale_up_gb_per_s = 0;
  double scale_out_gb_per_s = 0;
};

struct LimitedStep {
  Step step;
  StepEstimate estimate;
};

/// Slowdowns are shares: 0.23 for 23 % more time.
struct LinkLimitCost {
  LimitedStep free;
  LimitedStep limited;  ///< in the same layout

  [[nodiscard]] double slowdown() const;
  [[nodiscard]] double estimated_slowdown() const;
};

struct LinkLimitPoint {
  double gb_per_s = 0;  ///< one way
  double slowdown = 0;
  double estimated_slowdown = 0;
};

/// `layout` must be whole, as that of a Step. Errors: those of step_of; errc::usage_wrong for a
/// limit that is no limit here.
[[nodiscard]] Outcome<LinkLimitCost> cost_of(const Training& training, const Layout& layout,
                                             const StepWork& work, const LinkLimit& limit);

enum class LinkKind : std::uint8_t { scale_up, scale_out };

/// The cost of many limits on one kind of links, from their own rate down to a sixteenth of it.
[[nodiscard]] Outcome<std::vector<LinkLimitPoint>> cost_curve(const Training& training,
                                                              const Layout& layout,
                                                              const StepWork& work, LinkKind kind);

}  // namespace daymark::throughput
