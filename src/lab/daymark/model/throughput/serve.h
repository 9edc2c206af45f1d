// Estimates the tokens per second of an inference server with the roofline model, in which either
// peak compute or memory bandwidth limits each operation.
#pragma once

#include <string>

#include "daymark/model/throughput/step.h"

namespace daymark::throughput {

struct ServeWork {
  double requests = 32;          ///< Concurrent requests per GPU.
  double context = 4096;         ///< Tokens in the KV cache per request.
  double prompt = 4096;          ///< Tokens per prompt.
  double prompt_tokens = 16384;  ///< Prompt tokens that one GPU processes at a time.
  Format format = Format::fp8;   ///< Format of the weights. The cache and attention use BF16.
  double drafted = 0;            ///< Speculative tokens drafted per pass.
  double accepted = 0.7;         ///< Fraction of drafted tokens that are accepted.
  /// The fraction of computation or communication, whichever is shorter, that overlaps with the
  /// other.
  double overlap = 0;
  /// The fractions of peak bandwidth and compute that attention kernels reach. One Ascend 910C die
  /// reaches 1346 of 1600 GB/s and 65.4% of peak compute; an H800 reaches 89.6% and 66.7%
  /// (arXiv:2506.12708, Tables 8 and 9).
  double memory_share = 0.84;
  double compute_share = 0.65;
};

/// One forward pass through all layers on one GPU.
struct ServePass {
  double memory_s = 0;           ///< Time in operations that are limited by memory bandwidth.
  double compute_s = 0;          ///< Time in operations that are limited by compute.
  double tensor_s = 0;           ///< All-reduces within tensor-parallel groups.
  double expert_s = 0;           ///< Expert dispatch and combine.
  double tokens_per_s = 0;       ///< Expected throughput per GPU.
  double most_tokens_per_s = 0;  ///< Throughput at the data sheet's peaks, without any waiting.

  double hidden_s = 0;  ///< Time saved by overlapping computation and communication.

  [[nodiscard]] double time_s() const {
    return memory_s + compute_s + tensor_s + expert_s - hidden_s;
  }
};

struct Serving {
  Layout layout;
  double weights_gb = 0;
  double cache_gb = 0;
  ServePass decode;
  ServePass prefill;
  double token_s = 0;  ///< Time between two output tokens of one request.
};

/// `wanted` gives the tensor-parallel and expert-parallel sizes. An expert size of 0 spreads the
/// experts over all GPUs. Errors: errc::usage_wrong, errc::throughput_layout,
/// errc::throughput_memory (which shows the calculation), errc::throughput_unknown if the model's
/// attention sizes are unknown, and those of collective::time_of().
[[nodiscard]] Outcome<Serving> serving_of(const Training& system, Layout wanted,
                                          const ServeWork& work);

/// Like serving_of(), but if the tensor-parallel size is 0, it chooses the fastest size that fits
/// in memory. If none fits, the error describes the largest size.
[[nodiscard]] Outcome<Serving> best_serving(const Training& system, Layout wanted,
                                            const ServeWork& work);

}  // namespace daymark::throughput
