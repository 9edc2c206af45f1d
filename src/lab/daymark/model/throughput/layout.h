// How a model is split across the GPUs of a training run.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/model/fabric/fabric.h"
#include "daymark/model/throughput/model.h"

namespace daymark::throughput {

/// The degree of each kind of parallelism. Adjacent GPUs form a tensor-parallel group, and adjacent
/// groups form a pipeline stage, so the stages are farthest apart. Expert-parallel groups span the
/// GPUs of a stage.
struct Layout {
  std::uint32_t tensor = 1;      ///< GPUs that share each matrix.
  std::uint32_t pipeline = 1;    ///< Pipeline stages, each with some of the layers.
  std::uint32_t data = 0;        ///< Model replicas. If 0, layout_over() fills it in.
  std::uint32_t expert = 1;      ///< GPUs that share the experts of a layer.
  std::uint32_t interleave = 1;  ///< Model chunks per pipeline stage.

  [[nodiscard]] std::uint32_t stage() const { return tensor * data; }

  /// The number of replicas of each expert.
  [[nodiscard]] std::uint32_t expert_copies() const { return stage() / expert; }
};

/// Validates the layout, and fills in `data` if it is 0. Errors: errc::throughput_layout, which
/// names the rule that the layout breaks.
[[nodiscard]] Outcome<Layout> layout_over(std::uint32_t chips, Layout wanted, const Model& model);

/// A group of `size` GPUs whose ranks are `stride` apart.
struct Group {
  std::uint32_t size = 1;
  std::uint32_t stride = 1;
};

/// Returns the network as one group sees it. Groups that run at the same time do not compete,
/// because each GPU has its own ports.
[[nodiscard]] fabric::Fabric network_of(const fabric::Fabric& fabric, Group group);

/// Returns how many copies of a token a GPU sends to reach `experts` experts of its group. In a
/// single domain it sends one per expert. Otherwise it sends one to each domain that has such an
/// expert, and that domain forwards it.
[[nodiscard]] double copies_of_token(const fabric::Fabric& group, std::uint32_t experts);

}  // namespace daymark::throughput
