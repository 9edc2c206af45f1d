// How a model is divided among the accelerators of a training run.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/model/fabric/fabric.h"
#include "daymark/model/throughput/model.h"

namespace daymark::throughput {

/// Numbers of accelerators that share one thing. Neighbours are those of one tensor group, then
/// those of one pipeline stage; expert groups lie across both. Stages are farthest apart.
struct Layout {
  std::uint32_t tensor = 1;      ///< that share each matrix
  std::uint32_t pipeline = 1;    ///< stages, each with some of the layers
  std::uint32_t data = 0;        ///< copies of the model, each with some of the tokens; 0: open
  std::uint32_t expert = 1;      ///< that share the experts of a layer
  std::uint32_t interleave = 1;  ///< parts of the model that each stage holds

  [[nodiscard]] std::uint32_t stage() const { return tensor * data; }

  /// Copies of each expert.
  [[nodiscard]] std::uint32_t expert_copies() const { return stage() / expert; }
};

/// Fills in `data` where it is open. Errors: errc::throughput_layout, with the rule that the layout
/// breaks.
[[nodiscard]] Outcome<Layout> layout_over(std::uint32_t chips, Layout wanted, const Model& model);

/// Every `stride`th accelerator, `size` of them.
struct Group {
  std::uint32_t size = 1;
  std::uint32_t stride = 1;
};

/// The network as the members of one group see it while all such groups are at work: each
/// accelerator has its own ports.
[[nodiscard]] fabric::Fabric network_of(const fabric::Fabric& fabric, Group group);

/// How many copies of a token leave an accelerator on their way to `experts` of its group: one for
/// each domain that has one of them, which passes it on; in a single domain, one for each expert.
[[nodiscard]] double copies_of_token(const fabric::Fabric& group, std::uint32_t experts);

}  // namespace daymark::throughput
