#include "daymark/model/throughput/memory.h"

#include <algorithm>

#include <fmt/format.h>

namespace daymark::throughput {

namespace {

constexpr double bytes_of_gb = 1e9;
constexpr double weight_bytes = 2;
constexpr double gradient_bytes = 2;
/// A master copy of the weights and Adam's two moments, all in FP32.
constexpr double optimizer_bytes = 12;
/// Bytes per token, layer and hidden unit. Tensor parallelism does not split the input.
constexpr double layer_input_bytes = 2;

/// How many sets of activations (one layer of one microbatch) the first stage keeps.
double layers_in_flight(const Model& model, const Layout& layout, const Microbatches& batches) {
  const double stages = layout.pipeline;
  const double filled = std::min(1.0, batches.count / stages);
  const double more = layout.interleave == 1 ? 0 : (stages - 1) / (stages * layout.interleave);
  return model.layers * filled * (1 + more);
}

}  // namespace

TrainingMemory memory_of(const Model& model, const Layout& layout, const Microbatches& batches) {
  const double stages = layout.pipeline;
  const double shared = (model.parameters - model.routed_parameters()) / stages / layout.tensor;
  const double routed = model.routed_parameters() / stages / layout.expert;
  const double kept =
      batches.recomputes ? layer_input_bytes : batches.activation_bytes / layout.tensor;
  TrainingMemory out;
  out.weights_gb = weight_bytes * (shared + routed) / bytes_of_gb;
  out.gradients_gb = gradient_bytes * (shared + routed) / bytes_of_gb;
  out.optimizer_gb =
      optimizer_bytes * (shared / layout.data + routed / layout.expert_copies()) / bytes_of_gb;
  out.activations_gb =
      kept * batches.tokens * model.hidden * layers_in_flight(model, layout, batches) / bytes_of_gb;
  return out;
}

std::string arithmetic_of(const TrainingMemory& memory) {
  return fmt::format(
      "weights {:.1f} + gradients {:.1f} + optimizer {:.1f} + activations {:.1f} = "
      "{:.1f} GB",
      memory.weights_gb, memory.gradients_gb, memory.optimizer_gb, memory.activations_gb,
      memory.total_gb());
}

}  // namespace daymark::throughput
