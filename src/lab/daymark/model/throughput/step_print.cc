#include "daymark/model/throughput/step_print.h"

#include <array>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"

namespace daymark::throughput {

namespace {

using nlohmann::ordered_json;

constexpr double ms_of_s = 1e3;
constexpr std::string_view step_method =
    "compute time from a formula; each collective separately, as in `daymark simulate collective`; "
    "the "
    "pipeline one microbatch at a time";
constexpr std::string_view serve_method =
    "compute and memory time from the roofline formula; collectives as in `daymark simulate "
    "collective`";

/// One line of the breakdown.
struct StepPart {
  std::string_view name;
  std::string_view text;
  Exchange exchange;
};

std::array<StepPart, 5> parts_of(const Step& step) {
  const Exchange arithmetic{step.compute_s, step.compute_s};
  return {{{"compute_s", "compute", arithmetic},
           {"tensor_s", "tensor parallelism", step.tensor},
           {"expert_s", "experts", step.expert},
           {"data_s", "gradients", step.data},
           {"pipeline_s", "pipeline idle time", step.pipeline}}};
}

ordered_json head_json(const Training& training, const Layout& layout) {
  ordered_json groups;
  groups["tp"] = layout.tensor;
  groups["pp"] = layout.pipeline;
  groups["dp"] = layout.data;
  groups["ep"] = layout.expert;
  groups["interleave"] = layout.interleave;
  ordered_json out;
  out["system"] = training.fabric.system;
  out["chip"] = training.chip.id;
  out["chips"] = training.fabric.chips;
  out["model"] = training.model.id;
  out["layout"] = std::move(groups);
  return out;
}

std::string head_text(const Training& training, const Layout& layout) {
  return fmt::format("{} on {} x {} ({}): tp {}, pp {}, dp {}, ep {}\n", training.model.name,
                     training.fabric.chips, training.chip.name, training.fabric.system,
                     layout.tensor, layout.pipeline, layout.data, layout.expert);
}

ordered_json pass_json(const ServePass& pass) {
  ordered_json out;
  out["tokens_per_s_per_chip"] = pass.tokens_per_s;
  out["most_tokens_per_s_per_chip"] = pass.most_tokens_per_s;
  out["pass_s"] = pass.time_s();
  out["memory_s"] = pass.memory_s;
  out["compute_s"] = pass.compute_s;
  out["tensor_s"] = pass.tensor_s;
  out["expert_s"] = pass.expert_s;
  out["hidden_s"] = pass.hidden_s;
  return out;
}

std::string pass_text(std::string_view name, const ServePass& pass) {
  return fmt::format(
      "  {:<8} {:>7.0f} tokens/s per GPU, at most {:.0f}\n"
      "           {:.1f} ms per pass: memory {:.1f}, compute {:.1f}, tensor parallelism {:.1f}, "
      "experts {:.1f}, overlapped {:.1f}\n",
      name, pass.tokens_per_s, pass.most_tokens_per_s, pass.time_s() * ms_of_s,
      pass.memory_s * ms_of_s, pass.compute_s * ms_of_s, pass.tensor_s * ms_of_s,
      pass.expert_s * ms_of_s, pass.hidden_s * ms_of_s);
}

}  // namespace

double StepReport::mfu() const {
  const double peak = peak_of(training.chip, work.format).value_or(0);
  return 6 * training.model.active_parameters * tokens_per_s() / (training.fabric.chips * peak);
}

std::string to_json(const StepReport& report) {
  const Step& step = report.step;
  ordered_json out = head_json(report.training, step.layout);
  out["microbatches"] = step.batches.count;
  out["microbatch_tokens"] = step.batches.tokens;
  out["time_s"] = step.time_s();
  out["closed_form_s"] = step.closed_form_s();
  out["tokens_per_s"] = report.tokens_per_s();
  out["mfu"] = report.mfu();
  for (const StepPart& part : parts_of(step)) {
    out["simulated"][part.name] = part.exchange.time_s;
    out["closed_form"][part.name] = part.exchange.closed_form_s;
  }
  ordered_json& memory = out["memory_gb"];
  memory["weights"] = step.memory.weights_gb;
  memory["gradients"] = step.memory.gradients_gb;
  memory["optimizer"] = step.memory.optimizer_gb;
  memory["activations"] = step.memory.activations_gb;
  memory["available"] = report.training.chip.mem_gb.value_or(0);
  out["method"] = step_method;
  return print_json(out, 2);
}

std::string to_text(const StepReport& report) {
  const Step& step = report.step;
  std::string out = head_text(report.training, step.layout);
  out += fmt::format("{} microbatches of {:.0f} tokens per model replica\n\n", step.batches.count,
                     step.batches.tokens);
  TextTable table({{Align::left, 22}, {Align::right, 12}, {Align::right}}, {.indent = 2});
  const auto add_times = [&table](std::string_view name, const Exchange& times) {
    table.add_row({std::string(name), fmt::format("{:.3f} s", times.time_s),
                   fmt::format("{:.3f} s", times.closed_form_s)});
  };
  table.add_row({"", "expected", "no overheads"});
  for (const StepPart& part : parts_of(step))
    add_times(part.text, part.exchange);
  add_times("total per step", {step.time_s(), step.closed_form_s()});
  out += table.str() + "\n";
  out += fmt::format("{:.0f} tokens per second, {:.1f} % of peak performance\n",
                     report.tokens_per_s(), report.mfu() * 100);
  out += fmt::format("Memory: {} of {:g}\n", arithmetic_of(step.memory),
                     report.training.chip.mem_gb.value_or(0));
  return out + fmt::format("Modelled, not measured: {}.\n", step_method);
}

std::string to_json(const ServeReport& report) {
  const Serving& serving = report.serving;
  ordered_json out = head_json(report.system, serving.layout);
  out["decode"] = pass_json(serving.decode);
  out["decode"]["token_s"] = serving.token_s;
  out["prefill"] = pass_json(serving.prefill);
  out["memory_gb"]["weights"] = serving.weights_gb;
  out["memory_gb"]["cache"] = serving.cache_gb;
  out["memory_gb"]["available"] = report.system.chip.mem_gb.value_or(0);
  out["method"] = serve_method;
  return print_json(out, 2);
}

std::string to_text(const ServeReport& report) {
  const Serving& serving = report.serving;
  std::string out = head_text(report.system, serving.layout) + "\n";
  out += pass_text("decode", serving.decode);
  out += fmt::format("           {:.1f} ms between output tokens\n", serving.token_s * ms_of_s);
  out += pass_text("prefill", serving.prefill);
  out += fmt::format("\nMemory: weights {:.1f} + cache {:.1f} of {:g} GB\n", serving.weights_gb,
                     serving.cache_gb, report.system.chip.mem_gb.value_or(0));
  return out + fmt::format("Modelled, not measured: {}.\n", serve_method);
}

}  // namespace daymark::throughput
