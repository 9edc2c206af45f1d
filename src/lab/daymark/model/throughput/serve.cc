#include "daymark/model/throughput/serve.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/model/throughput/errors.h"
#include "daymark/model/throughput/range_internal.h"

namespace daymark::throughput {

namespace {

constexpr double gb = 1e9;
constexpr double wide_bytes = 2;  ///< Size of a BF16 value.

Outcome<void> check_serving(const Model& model, const ServeWork& work) {
  const auto is_share = [](double value) { return value > 0 && value <= 1; };
  if (!(work.requests > 0))
    return refuse(errc::usage_wrong, "--requests", "--requests must be greater than 0.");
  if (!(work.context >= 1))
    return refuse(errc::usage_wrong, "--context", "--context must be at least 1 token.");
  if (!(work.prompt >= 1))
    return refuse(errc::usage_wrong, "--prompt", "--prompt must be at least 1 token.");
  if (!(work.prompt_tokens >= 1))
    return refuse(errc::usage_wrong, "--prompt-tokens", "--prompt-tokens must be at least 1.");
  if (!(work.drafted >= 0))
    return refuse(errc::usage_wrong, "--drafted", "--drafted must not be negative.");
  if (!is_between(work.accepted, 0, 1))
    return refuse(errc::usage_wrong, "--accepted", "--accepted must be between 0 and 1.");
  if (!is_between(work.overlap, 0, 1))
    return refuse(errc::usage_wrong, "--overlap", "--overlap must be between 0 and 1.");
  if (!is_share(work.memory_share) || !is_share(work.compute_share)) {
    return refuse(errc::usage_wrong, "--memory-share, --compute-share",
                  "--memory-share and --compute-share must be above 0 and at most 1.");
  }
  if (model.cached_values == 0 || model.decode_width == 0) {
    return refuse(errc::throughput_unknown, model.name,
                  "the model table has no cached_values or decode_width for it");
  }
  return {};
}

Outcome<Layout> serving_layout(const Training& system, Layout wanted) {
  const std::uint32_t chips = system.fabric.chips;
  if (wanted.tensor == 0 || chips % wanted.tensor != 0) {
    return refuse(errc::throughput_layout, "--tp",
                  fmt::format("{} does not divide the {} GPUs evenly", wanted.tensor, chips));
  }
  const std::uint32_t most = system.model.experts == 0 ? 1 : chips;
  if (wanted.expert == 0) wanted.expert = most;
  if (wanted.expert > most || chips % wanted.expert != 0) {
    return refuse(errc::throughput_layout, "--ep",
                  fmt::format("{} does not divide the {} GPUs that can share experts evenly",
                              wanted.expert, most));
  }
  wanted.data = chips / wanted.tensor;
  return wanted;
}

/// What one accelerator does in one pass.
struct PassWork {
  double tokens = 0;        ///< Tokens that pass through the layers.
  double pairs = 0;         ///< Query-key pairs in attention.
  double width = 0;         ///< Attention width.
  double cached_bytes = 0;  ///< Bytes read from the KV cache.
  double copies = 0;        ///< Token copies sent to experts.
};

class ServeMeter {
 public:
  ServeMeter(const Training& system, const Layout& layout, const ServeWork& work, double peak)
      : system_(system), model_(system.model), layout_(layout), work_(work), peak_(peak) {}

  [[nodiscard]] double weights_bytes(double experts_read) const {
    const double routed = model_.routed_parameters();
    return bytes_of(work_.format) *
           ((model_.parameters - routed) / layout_.tensor + experts_read * routed / layout_.expert);
  }

  [[nodiscard]] double cache_bytes() const {
    return work_.requests * work_.context * model_.cached_values * model_.layers * wide_bytes;
  }

  /// `answered` is the number of tokens that the pass produces.
  [[nodiscard]] Outcome<ServePass> pass(const PassWork& one, double answered) const {
    DAYMARK_TRY(const double wide_peak, peak_of(system_.chip, Format::bf16));
    const double rate = *system_.chip.mem_gb_per_s * gb;
    const double weights_s = weights_bytes(experts_touched(one.tokens)) / rate;
    const double matrices_s = 2 * model_.active_parameters * one.tokens / peak_;
    const double cache_s = one.cached_bytes / rate;
    const double attention_s = 2 * one.width * model_.layers * one.pairs / wide_peak;
    ServePass out;
    add(out, weights_s, matrices_s);
    add(out, cache_s, attention_s);
    DAYMARK_TRY(out.tensor_s, tensor_s(one.tokens));
    DAYMARK_TRY(out.expert_s, expert_s(one.tokens * one.copies));
    out.hidden_s =
        work_.overlap * std::min(out.memory_s + out.compute_s, out.tensor_s + out.expert_s);
    out.tokens_per_s = answered / out.time_s();
    out.most_tokens_per_s = answered / std::max(weights_s + cache_s, matrices_s + attention_s);
    return out;
  }

 private:
  void add(ServePass& out, double read_s, double computed_s) const {
    const double read = read_s / work_.memory_share;
    const double computed = computed_s / work_.compute_share;
    (read > computed ? out.memory_s : out.compute_s) += std::max(read, computed);
  }

  /// The fraction of experts that receive at least one token from the whole group.
  [[nodiscard]] double experts_touched(double tokens) const {
    if (model_.experts == 0) return 0;
    const double chance = static_cast<double>(model_.experts_per_token) / model_.experts;
    return 1 - std::pow(1 - chance, tokens * layout_.expert);
  }

  [[nodiscard]] Outcome<double> exchange_s(std::uint32_t size,
                                           const collective::Collective& what) const {
    if (size < 2) return 0.0;
    DAYMARK_TRY(const collective::CollectiveTime time,
                collective::time_of(network_of(system_.fabric, {size, 1}), what));
    return time.time_s;
  }

  [[nodiscard]] Outcome<double> tensor_s(double tokens) const {
    const double bytes = tokens * layout_.tensor * model_.hidden * wide_bytes;
    DAYMARK_TRY(const double one,
                exchange_s(layout_.tensor, {collective::Operation::all_reduce, bytes}));
    return 2 * model_.layers * one;
  }

  /// Tokens are dispatched in the format of the weights, and return in BF16.
  [[nodiscard]] Outcome<double> expert_s(double copies) const {
    const double values = copies * model_.hidden;
    DAYMARK_TRY(const double there, exchange_s(layout_.expert, {collective::Operation::dispatch,
                                                                values * bytes_of(work_.format)}));
    DAYMARK_TRY(const double back,
                exchange_s(layout_.expert, {collective::Operation::combine, values * wide_bytes}));
    return model_.expert_layers * (there + back);
  }

  const Training& system_;
  const Model& model_;
  const Layout& layout_;
  const ServeWork& work_;
  const double peak_;
};

}  // namespace

Outcome<Serving> serving_of(const Training& system, Layout wanted, const ServeWork& work) {
  DAYMARK_CHECK(check_serving(system.model, work));
  Serving out;
  DAYMARK_TRY(out.layout, serving_layout(system, wanted));
  DAYMARK_TRY(const double peak, peak_of(system.chip, work.format));
  const ServeMeter meter(system, out.layout, work, peak);
  out.weights_gb = meter.weights_bytes(1) / gb;
  out.cache_gb = meter.cache_bytes() / gb;
  if (out.weights_gb + out.cache_gb > *system.chip.mem_gb) {
    return refuse(errc::throughput_memory, system.model.name,
                  fmt::format("each GPU needs weights {:.1f} + cache {:.1f} = {:.1f} GB but has "
                              "{:g} GB; lower --requests or --context, or raise --tp or --gpus",
                              out.weights_gb, out.cache_gb, out.weights_gb + out.cache_gb,
                              *system.chip.mem_gb));
  }
  const double computed = work.requests * (1 + work.drafted);
  const double answers = 1 + work.drafted * work.accepted;
  DAYMARK_TRY(out.decode, meter.pass({.tokens = computed,
                                      .pairs = computed * work.context,
                                      .width = system.model.decode_width,
                                      .cached_bytes = meter.cache_bytes(),
                                      .copies = double(system.model.experts_per_token)},
                                     work.requests * answers));
  out.token_s = out.decode.time_s() / answers;
  const fabric::Fabric experts = network_of(system.fabric, {out.layout.expert, 1});
  // A token attends to the tokens before it, which is half of the prompt on average.
  DAYMARK_TRY(out.prefill,
              meter.pass({.tokens = work.prompt_tokens,
                          .pairs = work.prompt_tokens * work.prompt / 2,
                          .width = system.model.prefill_width,
                          .copies = copies_of_token(experts, system.model.experts_per_token)},
                         work.prompt_tokens));
  return out;
}

Outcome<Serving> best_serving(const Training& system, Layout wanted, const ServeWork& work) {
  if (wanted.tensor != 0) return serving_of(system, wanted, work);
  constexpr std::uint32_t tensor_most = 8;
  wanted.tensor = 1;
  Outcome<Serving> best = serving_of(system, wanted, work);
  while (++wanted.tensor <= std::min(tensor_most, system.fabric.domain)) {
    if (!std::has_single_bit(wanted.tensor) || system.fabric.chips % wanted.tensor != 0) continue;
    const Outcome<Serving> next = serving_of(system, wanted, work);
    if (!best || (next && next->decode.tokens_per_s > best->decode.tokens_per_s)) best = next;
  }
  return best;
}

}  // namespace daymark::throughput
