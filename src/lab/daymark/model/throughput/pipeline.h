// How long a pipeline of stages takes for the microbatches of one training step.
//
// The order of work is 1F1B, one forward, one backward, in the interleaved form where each stage
// holds several parts of the model (Narayanan et al., arXiv:2104.04473).
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"

namespace daymark::throughput {

struct Pipeline {
  std::uint32_t stages = 1;
  std::uint32_t parts = 1;  ///< of the model that each stage holds; 1: not interleaved
  std::uint32_t microbatches = 1;
  double forward_s = 0;   ///< of one microbatch in all parts of one stage
  double backward_s = 0;  ///< the same
  double transfer_s = 0;  ///< of one microbatch to the next part
};

struct PipelineTime {
  double time_s = 0;  ///< from the first forward to the last backward
  double busy_s = 0;  ///< that each stage works of it
  double bubble_s =
      0;  ///< closed form, without transfers: (stages - 1) / parts x (forward + backward)

  /// Idle and waiting, as simulated.
  [[nodiscard]] double idle_s() const { return time_s - busy_s; }
};

/// Simulates each microbatch on each stage; of very many the first ones, whose rhythm goes on.
/// Errors: errc::throughput_layout where an interleaved pipeline gets microbatches that are no
/// multiple of its stages.
[[nodiscard]] Outcome<PipelineTime> time_of(const Pipeline& pipeline);

}  // namespace daymark::throughput
