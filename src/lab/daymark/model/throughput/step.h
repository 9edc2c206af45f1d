// How long a training step takes, and what of it is arithmetic, communication and waiting.
//
//   DAYMARK_TRY(const throughput::Step step, throughput::step_of({net, chip, model}, layout,
//   work));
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
  double tokens = 0;       ///< of all copies of the model together
  double sequence = 8192;  ///< tokens of a microbatch
  double mfu = 0.5;        ///< share of its peak that an accelerator reaches while it computes
  Format format = Format::bf16;
  /// Share of what experts and gradients exchange that is hidden, as far as there is arithmetic to
  /// hide it behind.
  double overlap = 0;
  /// That each token leaves in a layer, for each value of its width: Korthikanti et al.,
  /// arXiv:2205.05198, Table 2, where only attention's own products are computed again.
  double activation_bytes = 34;
  bool recomputes = false;  ///< layers, to save memory: a third more arithmetic
  collective::Algorithm tensor_algorithm = collective::Algorithm::ring;
};

/// Time of one kind of communication in a step.
struct Exchange {
  double time_s = 0;         ///< to expect, with the losses of real networks
  double closed_form_s = 0;  ///< without them
};

struct Step {
  Layout layout;
  Microbatches batches;
  TrainingMemory memory;
  double compute_s = 0;  ///< 6 operations for each parameter and token
  Exchange tensor;       ///< all-reduces of activations
  Exchange expert;       ///< tokens to their experts and back
  Exchange data;         ///< all-reduces of gradients
  Exchange pipeline;     ///< stages that wait, and hand on; the closed form has the waiting alone

  [[nodiscard]] double time_s() const;
  [[nodiscard]] double closed_form_s() const;
};

/// Errors: errc::usage_wrong for figures out of range, errc::throughput_memory with the arithmetic,
/// errc::throughput_unknown, those of layout_over, time_of(Pipeline) and collective::time_of.
[[nodiscard]] Outcome<Step> step_of(const Training& training, const Layout& wanted,
                                    const StepWork& work);

/// Of the layouts with the given figures, where 0 leaves one open, the one with the shortest step.
/// Errors: those of step_of; errc::throughput_memory where none fits.
[[nodiscard]] Outcome<Step> best_step(const Training& training, const Layout& wanted,
                                      const StepWork& work);

}  // namespace daymark::throughput
