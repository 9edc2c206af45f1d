#include "daymark/model/throughput/step.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/model/throughput/errors.h"
#include "daymark/model/throughput/pipeline.h"
#include "daymark/model/throughput/range_internal.h"

namespace daymark::throughput {

namespace {

constexpr double operations_forward = 2;  ///< Per parameter and token.
constexpr double operations_in_all = 6;   ///< The backward pass takes twice as many.
constexpr double activation_value_bytes = 2;
constexpr double gradient_value_bytes = 2;
/// There is an all-reduce after attention and after the MLP, in both the forward and backward
/// passes.
constexpr double reductions_of_layer = 4;

Outcome<void> check_work(const StepWork& work) {
  constexpr double tokens_most = 1e12;
  if (!is_between(work.tokens, 1, tokens_most)) {
    return refuse(errc::usage_wrong, "--tokens",
                  "--tokens must be between 1 and 1e12 tokens per step.");
  }
  if (!is_between(work.sequence, 1, tokens_most))
    return refuse(errc::usage_wrong, "--sequence", "--sequence must be at least 1 token.");
  if (work.mfu == 0 || !is_between(work.mfu, 0, 1)) {
    return refuse(errc::usage_wrong, "--mfu",
                  "--mfu must be above 0 and at most 1, for example 0.4.");
  }
  if (!(work.activation_bytes > 0)) {
    return refuse(errc::usage_wrong, "--activation-bytes",
                  "--activation-bytes must be greater than 0.");
  }
  if (!is_between(work.overlap, 0, 1))
    return refuse(errc::usage_wrong, "--overlap", "--overlap must be between 0 and 1.");
  return {};
}

Outcome<Microbatches> batches_of(const Layout& layout, const StepWork& work) {
  constexpr double most = 1e6;
  const double each = work.tokens / layout.data;
  const double count = std::max(1.0, std::ceil(each / work.sequence));
  if (each < 1 || count > most) {
    return refuse(
        errc::throughput_layout, "--tokens, --sequence",
        fmt::format("this gives {:g} tokens for each of {} model replicas", each, layout.data));
  }
  return Microbatches{.count = static_cast<std::uint32_t>(count),
                      .tokens = each / count,
                      .activation_bytes = work.activation_bytes,
                      .recomputes = work.recomputes};
}

/// Calculates the parts of one step for one layout.
class StepCalculator {
 public:
  StepCalculator(const Training& training, const StepWork& work, Step& step)
      : training_(training), model_(training.model), work_(work), step_(step) {}

  Outcome<void> measure() {
    DAYMARK_CHECK(compute());
    DAYMARK_TRY(step_.tensor, tensor());
    DAYMARK_TRY(step_.expert, experts());
    DAYMARK_TRY(step_.data, gradients());
    return pipeline();
  }

 private:
  [[nodiscard]] Outcome<Exchange> exchange(Group group, const collective::Collective& what,
                                           double times) const {
    if (group.size < 2 || times == 0) return Exchange{};
    DAYMARK_TRY(const collective::CollectiveTime one,
                collective::time_of(network_of(training_.fabric, group), what));
    return Exchange{.time_s = times * one.time_s, .closed_form_s = times * one.closed_form_s};
  }

  /// Returns the part of the communication that does not overlap with computation.
  [[nodiscard]] Exchange not_overlapped(const Exchange& whole) const {
    const auto rest = [this](double exchange_s) {
      return exchange_s - work_.overlap * std::min(exchange_s, step_.compute_s);
    };
    return {rest(whole.time_s), rest(whole.closed_form_s)};
  }

  Outcome<void> compute() {
    DAYMARK_TRY(const double peak, peak_of(training_.chip, work_.format));
    const double again = work_.recomputes ? operations_forward : 0;
    step_.compute_s = (operations_in_all + again) * model_.active_parameters * work_.tokens /
                      (training_.fabric.chips * peak * work_.mfu);
    return {};
  }

  [[nodiscard]] double layers_a_stage(double layers) const {
    return layers / step_.layout.pipeline;
  }

  [[nodiscard]] Outcome<Exchange> tensor() const {
    const bool are_experts_apart = step_.layout.expert > 1;
    // In expert layers, dispatch replaces the all-reduce of the MLP half.
    const double halves = are_experts_apart ? model_.expert_layers / 2.0 : 0;
    const double each = reductions_of_layer * layers_a_stage(model_.layers - halves);
    const collective::Collective what{
        .operation = collective::Operation::all_reduce,
        .bytes = step_.batches.tokens * model_.hidden * activation_value_bytes,
        .algorithm = work_.tensor_algorithm};
    return exchange({step_.layout.tensor, 1}, what, each * step_.batches.count);
  }

  [[nodiscard]] Outcome<Exchange> experts() const {
    const Group group{step_.layout.expert, 1};
    const double tokens = step_.batches.tokens / step_.layout.tensor;
    const double copies =
        copies_of_token(network_of(training_.fabric, group), model_.experts_per_token);
    const double bytes = tokens * copies * model_.hidden * activation_value_bytes;
    // Once in the forward pass and once in the backward pass.
    const double times = 2 * layers_a_stage(model_.expert_layers) * step_.batches.count;
    DAYMARK_TRY(const Exchange there,
                exchange(group, {collective::Operation::dispatch, bytes}, times));
    DAYMARK_TRY(const Exchange back,
                exchange(group, {collective::Operation::combine, bytes}, times));
    return not_overlapped({there.time_s + back.time_s, there.closed_form_s + back.closed_form_s});
  }

  [[nodiscard]] Outcome<Exchange> gradients() const {
    const Layout& layout = step_.layout;
    const double routed = model_.routed_parameters() / layout.pipeline / layout.expert;
    const double shared =
        (model_.parameters - model_.routed_parameters()) / layout.pipeline / layout.tensor;
    DAYMARK_TRY(const Exchange common,
                exchange({layout.data, layout.tensor},
                         {collective::Operation::all_reduce, shared * gradient_value_bytes}, 1));
    if (routed == 0) return not_overlapped(common);
    DAYMARK_TRY(const Exchange own,
                exchange({layout.expert_copies(), layout.expert},
                         {collective::Operation::all_reduce, routed * gradient_value_bytes}, 1));
    return not_overlapped({common.time_s + own.time_s, common.closed_form_s + own.closed_form_s});
  }

  /// The time to send activations to the next stage. Each GPU sends its part of the tokens.
  [[nodiscard]] double transfer_s() const {
    if (step_.layout.pipeline == 1) return 0;
    const fabric::Fabric pair = network_of(training_.fabric, {2, step_.layout.stage()});
    const fabric::Port& port = pair.domains() > 1 ? pair.scale_out : pair.scale_up;
    const double bytes =
        step_.batches.tokens * model_.hidden * activation_value_bytes / step_.layout.tensor;
    constexpr double bytes_of_gb = 1e9;
    constexpr double us_of_s = 1e6;
    return port.latency_us / us_of_s + bytes / (port.gb_per_s * bytes_of_gb);
  }

  Outcome<void> pipeline() {
    const double work = step_.compute_s + step_.tensor.time_s + step_.expert.time_s;
    const double each = work / step_.batches.count;
    const double forward = each * operations_forward / operations_in_all;
    DAYMARK_TRY(const PipelineTime time, time_of(Pipeline{.stages = step_.layout.pipeline,
                                                          .parts = step_.layout.interleave,
                                                          .microbatches = step_.batches.count,
                                                          .forward_s = forward,
                                                          .backward_s = each - forward,
                                                          .transfer_s = transfer_s()}));
    step_.pipeline = {.time_s = time.idle_s(), .closed_form_s = time.bubble_s};
    return {};
  }

  const Training& training_;
  const Model& model_;
  const StepWork& work_;
  Step& step_;
};

/// Returns the requested value, or else the powers of two up to `most`.
std::vector<std::uint32_t> choices(std::uint32_t wanted, std::uint32_t most) {
  if (wanted != 0) return {wanted};
  std::vector<std::uint32_t> out;
  for (std::uint32_t one = 1; one <= most; one *= 2)
    out.push_back(one);
  return out;
}

/// Returns the requested number of stages, or else the possible numbers for this many GPUs.
std::vector<std::uint32_t> stage_choices(std::uint32_t wanted, std::uint32_t chips) {
  constexpr std::uint32_t most = 64;
  if (wanted != 0) return {wanted};
  std::vector<std::uint32_t> out;
  for (std::uint32_t one = 1; one <= most; ++one)
    if (chips % one == 0) out.push_back(one);
  return out;
}

std::vector<Layout> layouts(const Training& training, const Layout& wanted) {
  constexpr std::uint32_t tensor_most = 8;
  constexpr std::uint32_t expert_most = 256;
  const bool is_routed = training.model.experts > 0;
  std::vector<Layout> out;
  for (const std::uint32_t tensor :
       choices(wanted.tensor, std::min(tensor_most, training.fabric.domain))) {
    for (const std::uint32_t pipeline : stage_choices(wanted.pipeline, training.fabric.chips)) {
      for (const std::uint32_t expert : choices(wanted.expert, is_routed ? expert_most : 1))
        out.emplace_back(tensor, pipeline, wanted.data, expert, wanted.interleave);
    }
  }
  return out;
}

}  // namespace

double Step::time_s() const {
  return compute_s + tensor.time_s + expert.time_s + data.time_s + pipeline.time_s;
}

double Step::closed_form_s() const {
  return compute_s + tensor.closed_form_s + expert.closed_form_s + data.closed_form_s +
         pipeline.closed_form_s;
}

Outcome<Step> step_of(const Training& training, const Layout& wanted, const StepWork& work) {
  DAYMARK_CHECK(check_work(work));
  Step out;
  DAYMARK_TRY(out.layout, layout_over(training.fabric.chips, wanted, training.model));
  DAYMARK_TRY(out.batches, batches_of(out.layout, work));
  out.memory = memory_of(training.model, out.layout, out.batches);
  const double there = training.chip.mem_gb.value_or(0);
  if (out.memory.total_gb() > there) {
    return refuse(
        errc::throughput_memory, training.model.name,
        fmt::format("each GPU needs {} but has {:g} GB", arithmetic_of(out.memory), there));
  }
  DAYMARK_CHECK(StepCalculator(training, work, out).measure());
  return out;
}

Outcome<Step> best_step(const Training& training, const Layout& wanted, const StepWork& work) {
  Outcome<Step> best = refuse(errc::throughput_layout, training.model.name);
  for (const Layout& layout : layouts(training, wanted)) {
    const Outcome<Step> step = step_of(training, layout, work);
    if (step && (!best || step->time_s() < best->time_s())) best = step;
    // If no layout fits, the error for the most finely split valid layout is the most useful.
    const bool says_more = !step && !best && best.error().error.code != errc::throughput_memory;
    if (says_more || (!step && !best && step.error().error.code == errc::throughput_memory))
      best = step;
  }
  return best;
}

}  // namespace daymark::throughput
