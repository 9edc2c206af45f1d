// A training step in closed form: operations over their rate, and bytes over links.
//
// It stands beside what is simulated (step.h), shares no code with it, and shows what matters. All
// tokens of a copy of the model pass at once, so that latencies hardly count.
#pragma once

#include "daymark/model/throughput/step.h"

namespace daymark::throughput {

struct StepEstimate {
  double compute_s = 0;  ///< 6 x parameters x tokens / (accelerators x peak x mfu)
  double tensor_s = 0;   ///< 2 (t - 1) (a + S / (t B)) for each of 4 all-reduces a layer
  double expert_s = 0;   ///< 4 exchanges a layer, of S bytes each
  double data_s = 0;     ///< 2 (n - 1) / n G / B on the slower of both networks
  double bubble_s = 0;   ///< (stages - 1) / (parts x microbatches) of the first three

  [[nodiscard]] double time_s() const {
    return compute_s + tensor_s + expert_s + data_s + bubble_s;
  }
};

/// How much of its link's rate a ring of NCCL reaches with large buffers: 367.5 of 450 GB/s on 2, 4
/// and 8 H100 (NVIDIA/nccl issue 1455). Links between domains are taken at their full rate.
inline constexpr double ring_share = 367.5 / 450;

/// For a layout and microbatches that step_of has found possible. Errors: errc::throughput_unknown.
[[nodiscard]] Outcome<StepEstimate> estimate_of(const Training& training, const Step& step,
                                                const StepWork& work);

}  // namespace daymark::throughput
