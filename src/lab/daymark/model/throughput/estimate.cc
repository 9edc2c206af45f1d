#include "daymark/model/throughput/estimate.h"

#include <algorithm>
#include <cmath>

namespace daymark::throughput {

namespace {

constexpr double value_bytes = 2;

/// A port, in bytes per second and seconds.
struct Link {
  double bytes_per_s = 0;
  double delay_s = 0;
};

Link link_of(const fabric::Port& port, double share) {
  constexpr double bytes_of_gb = 1e9;
  constexpr double us_of_s = 1e6;
  return {port.gb_per_s * bytes_of_gb * share, port.latency_us / us_of_s};
}

/// Each piece of the buffer travels around the ring twice: once to be reduced and once to be
/// distributed.
double ring_s(double members, double bytes, const Link& link) {
  if (members < 2) return 0;
  return 2 * (members - 1) * (link.delay_s + bytes / (members * link.bytes_per_s));
}

/// The gradients of `copies` GPUs that are `stride` apart and form one ring. Links within a domain
/// carry the whole buffer. Between domains, each GPU of the domain carries a part.
struct Gradients {
  double bytes = 0;
  double copies = 1;
  double stride = 1;
};

double reduction_s(const Gradients& gradients, double domain, const Link& up, const Link& out) {
  const double near = std::clamp(std::floor(domain / gradients.stride), 1.0, gradients.copies);
  const double near_s = near > 1 ? ring_s(gradients.copies, gradients.bytes, up) : 0;
  return std::max(near_s, ring_s(gradients.copies / near, gradients.bytes / near, out));
}

}  // namespace

Outcome<StepEstimate> estimate_of(const Training& training, const Step& step,
                                  const StepWork& work) {
  const Model& model = training.model;
  const Layout& layout = step.layout;
  const Link up = link_of(training.fabric.scale_up, ring_share);
  const Link out = link_of(training.fabric.scale_out, 1);
  const double domain = training.fabric.domain;
  const double layers = static_cast<double>(model.layers) / layout.pipeline;
  const double routed_layers =
      layout.expert > 1 ? static_cast<double>(model.expert_layers) / layout.pipeline : 0;
  // All microbatches are treated as one. Only the simulation accounts for their latencies.
  const double passed = work.tokens / layout.data * model.hidden * value_bytes;
  DAYMARK_TRY(const double peak, peak_of(training.chip, work.format));

  StepEstimate result;
  result.compute_s = (work.recomputes ? 8 : 6) * model.active_parameters * work.tokens /
                     (training.fabric.chips * peak * work.mfu);
  result.tensor_s = (4 * layers - 2 * routed_layers) * ring_s(layout.tensor, passed, up);

  // Expert traffic stays on the GPU, goes to other GPUs of the domain, or leaves the domain.
  const double near = std::min<double>(layout.expert, domain) / layout.expert;
  const double sent =
      passed / layout.tensor *
      copies_of_token(network_of(training.fabric, {layout.expert, 1}), model.experts_per_token);
  const double away_s = near < 1 ? out.delay_s + (1 - near) * sent / out.bytes_per_s : 0;
  const double near_s =
      up.delay_s + (near - 1.0 / layout.expert) * sent / (up.bytes_per_s / ring_share);
  const auto seen = [&](double exchange_s) {
    return exchange_s - work.overlap * std::min(exchange_s, result.compute_s);
  };
  result.expert_s = seen(4 * routed_layers * std::max(near_s, away_s));

  const double routed = model.routed_parameters() / layout.pipeline;
  const double shared = model.parameters / layout.pipeline - routed;
  const Gradients common{shared / layout.tensor * value_bytes, double(layout.data),
                         double(layout.tensor)};
  const Gradients own{routed / layout.expert * value_bytes, double(layout.expert_copies()),
                      double(layout.expert)};
  result.data_s = seen(reduction_s(common, domain, up, out) +
                       (routed > 0 ? reduction_s(own, domain, up, out) : 0));
  const double busy = result.compute_s + result.tensor_s + result.expert_s;
  result.bubble_s = busy * (layout.pipeline - 1) / (layout.interleave * step.batches.count);
  return result;
}

}  // namespace daymark::throughput
