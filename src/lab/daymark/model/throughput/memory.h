// Estimates the GPU memory that training needs.
#pragma once

#include <string>

#include "daymark/model/throughput/layout.h"
#include "daymark/model/throughput/model.h"

namespace daymark::throughput {

/// Memory use in GB (10^9 bytes) of a GPU in the first stage, which needs the most.
struct TrainingMemory {
  double weights_gb = 0;      ///< 2 bytes per parameter.
  double gradients_gb = 0;    ///< 2 bytes per parameter.
  double optimizer_gb = 0;    ///< 12 bytes per parameter, sharded across the model replicas.
  double activations_gb = 0;  ///< For the microbatches in flight.

  [[nodiscard]] double total_gb() const {
    return weights_gb + gradients_gb + optimizer_gb + activations_gb;
  }
};

struct Microbatches {
  std::uint32_t count = 1;  ///< Microbatches per step and model replica.
  double tokens = 0;        ///< Tokens per microbatch.
  /// Bytes that a whole tensor-parallel group stores per token, layer and hidden unit.
  double activation_bytes = 34;
  bool recomputes = false;  ///< Store only each layer's input, and recompute the rest.
};

[[nodiscard]] TrainingMemory memory_of(const Model& model, const Layout& layout,
                                       const Microbatches& batches);

/// "weights 17.5 + gradients 17.5 + optimizer 1.6 + activations 22.9 = 59.5 GB"
[[nodiscard]] std::string arithmetic_of(const TrainingMemory& memory);

}  // namespace daymark::throughput
