// What an accelerator must keep in its memory while a model is trained.
#pragma once

#include <string>

#include "daymark/model/throughput/layout.h"
#include "daymark/model/throughput/model.h"

namespace daymark::throughput {

/// Of the accelerator that holds most: one of the first stage. In 10^9 bytes.
struct TrainingMemory {
  double weights_gb = 0;      ///< 2 bytes a parameter
  double gradients_gb = 0;    ///< 2 bytes a parameter
  double optimizer_gb = 0;    ///< 12 bytes a parameter, divided among the copies of the model
  double activations_gb = 0;  ///< of the microbatches that are under way

  [[nodiscard]] double total_gb() const {
    return weights_gb + gradients_gb + optimizer_gb + activations_gb;
  }
};

struct Microbatches {
  std::uint32_t count = 1;  ///< that each copy of the model takes in a step
  double tokens = 0;        ///< of each
  /// That are kept of a token in one layer, for each value of its width, by a whole tensor group.
  double activation_bytes = 34;
  bool recomputes = false;  ///< keeps what enters a layer alone, and computes the rest again
};

[[nodiscard]] TrainingMemory memory_of(const Model& model, const Layout& layout,
                                       const Microbatches& batches);

/// "weights 17.5 + gradients 17.5 + optimizer 1.6 + activations 22.9 = 59.5 GB"
[[nodiscard]] std::string arithmetic_of(const TrainingMemory& memory);

}  // namespace daymark::throughput
