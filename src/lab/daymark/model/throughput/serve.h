// What accelerators give that serve a language model: tokens a second by the roofline, which sets
// operations against their peak and bytes against the memory's rate.
#pragma once

#include <string>

#include "daymark/model/throughput/step.h"

namespace daymark::throughput {

struct ServeWork {
  double requests = 32;          ///< answered at once, for each accelerator
  double context = 4096;         ///< tokens in the cache for each of them
  double prompt = 4096;          ///< tokens of a prompt
  double prompt_tokens = 16384;  ///< read at once by each accelerator, of several prompts
  Format format = Format::fp8;   ///< of weights; the cache and attention take BF16
  double drafted = 0;            ///< tokens guessed ahead in each pass
  double accepted = 0.7;         ///< share of them that are right
  double overlap = 0;  ///< share of the shorter of arithmetic and communication that is hidden
  /// Shares of the peaks that kernels of attention reach: 1346 of 1600 GB/s, and 65.4 % of the
  /// operations, on a die of an Ascend 910C; 89.6 and 66.7 % on H800 (arXiv:2506.12708, Tables 8,
  /// 9).
  double memory_share = 0.84;
  double compute_share = 0.65;
};

/// One accelerator through all layers once.
struct ServePass {
  double memory_s = 0;           ///< where reading weights and cache takes longer than computing
  double compute_s = 0;          ///< where computing does
  double tensor_s = 0;           ///< all-reduces within tensor groups
  double expert_s = 0;           ///< dispatch and combine
  double tokens_per_s = 0;       ///< of one accelerator, to expect
  double most_tokens_per_s = 0;  ///< at the peaks of the data sheet, with nothing to wait for

  double hidden_s = 0;  ///< of these, what runs beside the others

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
  double token_s = 0;  ///< between two tokens of one answer
};

/// `wanted` gives tensor and expert groups; expert 0: all accelerators share the experts. Errors:
/// errc::usage_wrong, errc::throughput_layout, errc::throughput_memory with the arithmetic,
/// errc::throughput_unknown for a model without figures of its attention, those of
/// collective::time_of.
[[nodiscard]] Outcome<Serving> serving_of(const Training& system, Layout wanted,
                                          const ServeWork& work);

/// Like serving_of(), but a tensor group of 0 is chosen: the size that fits into memory and
/// generates the most tokens a second. If none fits, the error describes the largest group.
[[nodiscard]] Outcome<Serving> best_serving(const Training& system, Layout wanted,
                                            const ServeWork& work);

}  // namespace daymark::throughput
