#include "daymark/model/throughput/layout.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/model/throughput/errors.h"

namespace daymark::throughput {

namespace {

Failure broken(std::string option, std::string rule) {
  return {errc::throughput_layout, std::move(option), std::move(rule)};
}

Outcome<void> check_experts(const Layout& layout, const Model& model) {
  if (layout.expert == 1) return {};
  if (model.experts == 0)
    return std::unexpected(broken("--ep", fmt::format("{} has no experts", model.name)));
  if (model.experts % layout.expert != 0) {
    return std::unexpected(
        broken("--ep", fmt::format("the {} experts of {} cannot be divided evenly among {} GPUs",
                                   model.experts, model.name, layout.expert)));
  }
  if (layout.stage() % layout.expert != 0) {
    return std::unexpected(
        broken("--ep", fmt::format("{} does not divide the {} GPUs of a pipeline stage evenly",
                                   layout.expert, layout.stage())));
  }
  return {};
}

}  // namespace

Outcome<Layout> layout_over(std::uint32_t chips, Layout wanted, const Model& model) {
  if (wanted.tensor == 0 || wanted.pipeline == 0 || wanted.expert == 0 || wanted.interleave == 0)
    return std::unexpected(broken("--tp, --pp, --ep, --interleave", "each must be at least 1"));
  const std::uint64_t one_copy = std::uint64_t{wanted.tensor} * wanted.pipeline;
  if (one_copy > chips || chips % one_copy != 0) {
    return std::unexpected(
        broken("--tp, --pp", fmt::format("the number of GPUs, {}, is not a multiple of {} x {}",
                                         chips, wanted.tensor, wanted.pipeline)));
  }
  if (std::uint64_t{wanted.pipeline} * wanted.interleave > model.layers) {
    return std::unexpected(
        broken("--pp", fmt::format("the pipeline has {} chunks, but {} has only {} layers",
                                   wanted.pipeline * wanted.interleave, model.name, model.layers)));
  }
  const auto copies = static_cast<std::uint32_t>(chips / one_copy);
  if (wanted.data != 0 && wanted.data != copies) {
    return std::unexpected(
        broken("--dp", fmt::format("{} x {} x {} does not equal the number of GPUs, {}",
                                   wanted.tensor, wanted.pipeline, wanted.data, chips)));
  }
  wanted.data = copies;
  DAYMARK_CHECK(check_experts(wanted, model));
  return wanted;
}

fabric::Fabric network_of(const fabric::Fabric& fabric, Group group) {
  fabric::Fabric out = fabric;
  out.chips = group.size;
  const bool is_one_domain = fabric.domains() <= 1;
  out.domain = is_one_domain
                   ? group.size
                   : std::clamp(fabric.domain / group.stride, 1U, std::max(group.size, 1U));
  return out;
}

double copies_of_token(const fabric::Fabric& group, std::uint32_t experts) {
  const double domains = group.domains();
  if (domains <= 1) return experts;
  return domains * (1 - std::pow(1 - 1 / domains, experts));
}

}  // namespace daymark::throughput
