// Estimates the time of a training step, split into computation, communication and waiting.
//
//   DAYMARK_TRY(const Step step, step_of({net, chip, model}, layout, work));
#pragma once

#include <string>

#include "daymark/catalog/catalog.h"
#include "daymark/model/collective/collective.h"
#include "daymark/model/fabric/fabric.h"
#include "daymark/model/throughput/format.h"
#include "daymark/model/throughput/layout.h"
#include "daymark/model/throughput/memory.h"
#include "daymark/model/throughput/model.h"

namespace daymark::throughput {

struct Training {
  fabric::Fabric fabric;
  catalog::Chip chip;
  Model model;
};

struct StepWork {
  double tokens = 0;       ///< Tokens per step, over all model replicas.
  double sequence = 8192;  ///< Tokens per microbatch.
  double mfu = 0.5;        ///< Fraction of peak performance that a GPU reaches while computing.
  Format format = Format::bf16;
  /// The fraction of expert and gradient communication that overlaps with computation, limited by
  /// the compute time.
  double overlap = 0;
  /// Activation bytes stored per token, layer and hidden unit. The default is for selective
  /// recomputation of attention (Korthikanti et al., arXiv:2205.05198, Table 2).
  double activation_bytes = 34;
  bool recomputes = false;  ///< Recomputing layers saves memory but adds a third more compute.
  collective::Algorithm tensor_algorithm = collective::Algorithm::ring;
};

/// The time that one kind of communication takes in a step.
struct Exchange {
  double time_s = 0;         ///< The expected time, with the overheads of real networks.
  double closed_form_s = 0;  ///< The time without overheads.
};

struct Step {
  Layout layout;
  Microbatches batches;
  TrainingMemory memory;
  double compute_s = 0;  ///< 6 operations per parameter and token.
  Exchange tensor;       ///< All-reduces of activations.
  Exchange expert;       ///< Sending tokens to their experts and back.
  Exchange data;         ///< All-reduces of gradients.
  Exchange pipeline;     ///< Idle time and transfers between stages. The formula omits transfers.

  [[nodiscard]] double time_s() const;
  [[nodiscard]] double closed_form_s() const;
};

/// Errors: errc::usage_wrong for values out of range, errc::throughput_memory (which shows the
/// calculation), errc::throughput_unknown, and those of layout_over(), time_of(Pipeline) and
/// collective::time_of().
[[nodiscard]] Outcome<Step> step_of(const Training& training, const Layout& wanted,
                                    const StepWork& work);

/// Returns the step of the fastest layout, trying the possible values for each size in `wanted`
/// that is 0. Errors: those of step_of(), and errc::throughput_memory if no layout fits.
[[nodiscard]] Outcome<Step> best_step(const Training& training, const Layout& wanted,
                                      const StepWork& work);

}  // namespace daymark::throughput
