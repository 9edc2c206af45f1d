// A formula for the time of a training step: operations divided by compute rate, plus bytes divided
// by bandwidth.
//
// It is a cross-check for the simulation in step.h, with which it shares no code, and it shows
// which terms dominate. It treats all tokens of a replica as one batch, so latency hardly matters.
#pragma once

#include "daymark/model/throughput/step.h"

namespace daymark::throughput {

struct StepEstimate {
  double compute_s = 0;  ///< 6 x parameters x tokens / (GPUs x peak x mfu)
  double tensor_s = 0;   ///< 2 (t - 1) (a + S / (t B)) for each of 4 all-reduces per layer
  double expert_s = 0;   ///< 4 exchanges of S bytes per layer
  double data_s = 0;     ///< 2 (n - 1) / n G / B on the slower of the two networks
  double bubble_s = 0;   ///< (stages - 1) / (parts x microbatches) times the first three terms

  [[nodiscard]] double time_s() const {
    return compute_s + tensor_s + expert_s + data_s + bubble_s;
  }
};

/// The fraction of the link rate that an NCCL ring reaches with large buffers: 367.5 of 450 GB/s on
/// 2, 4 and 8 H100 GPUs (NVIDIA/nccl issue 1455). Links between domains are assumed to reach their
/// full rate.
inline constexpr double ring_share = 367.5 / 450;

/// `step` must come from step_of(), which validates the layout. Errors: errc::throughput_unknown.
[[nodiscard]] Outcome<StepEstimate> estimate_of(const Training& training, const Step& step,
                                                const StepWork& work);

}  // namespace daymark::throughput
