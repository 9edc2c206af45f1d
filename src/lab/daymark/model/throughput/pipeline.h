// Simulates the pipeline of one training step.
//
// The schedule is 1F1B (one forward pass, one backward pass). In its interleaved form, each stage
// has several chunks of the model (Narayanan et al., arXiv:2104.04473).
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"

namespace daymark::throughput {

struct Pipeline {
  std::uint32_t stages = 1;
  std::uint32_t parts = 1;  ///< Model chunks per stage. 1 means no interleaving.
  std::uint32_t microbatches = 1;
  double forward_s = 0;   ///< Time for one microbatch in all chunks of one stage.
  double backward_s = 0;  ///< Likewise for the backward pass.
  double transfer_s = 0;  ///< Time to send one microbatch to the next chunk.
};

struct PipelineTime {
  double time_s = 0;  ///< From the first forward pass to the last backward pass.
  double busy_s = 0;  ///< The time that each stage spends computing.
  double bubble_s =
      /// The idle time by the formula (stages - 1) / parts x (forward + backward), without
      /// transfers.
      0;

  /// The simulated idle time.
  [[nodiscard]] double idle_s() const { return time_s - busy_s; }
};

/// Simulates each microbatch on each stage. With many microbatches, it simulates the first ones and
/// extrapolates. Errors: errc::throughput_layout if the pipeline is interleaved and the number of
/// microbatches is not a multiple of the number of stages.
[[nodiscard]] Outcome<PipelineTime> time_of(const Pipeline& pipeline);

}  // namespace daymark::throughput
