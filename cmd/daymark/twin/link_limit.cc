// daymark twin link-limit: what a limit on the links between accelerators costs a job.
#include "daymark/model/throughput/link_limit.h"

#include <algorithm>

#include "common/answer_printer.h"
#include "twin/step.h"
#include "twin/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/model/impact/number_format.h"

namespace daymark::cli {

namespace {

using throughput::LinkLimitCost;
using throughput::LinkLimitPoint;

constexpr double percent = 100;
/// Messages of real sizes run below the rate that the closed form takes for all.
constexpr double collective_tolerance = 0.2;

struct LinkLimitOptions {
  TrainingOptions job;
  throughput::LinkLimit limit;
  std::string svg;
};

impact::Quantity seconds_figure(std::string name, std::string text, double closed,
                                double simulated) {
  return {.name = std::move(name),
          .text = std::move(text),
          .unit = "s",
          .value = closed,
          .simulated = simulated,
          .tolerance = collective_tolerance};
}

std::vector<impact::Quantity> figures_of(const LinkLimitCost& cost) {
  const auto& [free, free_estimate] = cost.free;
  const auto& [limited, limited_estimate] = cost.limited;
  std::vector<impact::Quantity> out{
      seconds_figure("step_s", "step time without the limit", free_estimate.time_s(),
                     free.time_s()),
      seconds_figure("limited_step_s", "step time with the limit", limited_estimate.time_s(),
                     limited.time_s()),
      {.name = "slowdown_percent",
       .text = "increase in step time",
       .unit = "%",
       .value = cost.estimated_slowdown() * percent,
       .simulated = cost.slowdown() * percent,
       .tolerance = collective_tolerance},
      seconds_figure("compute_s", "compute time per step", free_estimate.compute_s, free.compute_s),
      seconds_figure("tensor_s", "tensor-parallel communication", free_estimate.tensor_s,
                     free.tensor.time_s),
      seconds_figure("limited_tensor_s", "tensor-parallel communication, limited",
                     limited_estimate.tensor_s, limited.tensor.time_s),
      seconds_figure("data_s", "gradients", free_estimate.data_s, free.data.time_s),
      seconds_figure("limited_data_s", "gradient exchange, limited", limited_estimate.data_s,
                     limited.data.time_s)};
  if (free.expert.time_s == 0) return out;
  out.push_back(seconds_figure("expert_s", "experts", free_estimate.expert_s, free.expert.time_s));
  out.push_back(seconds_figure("limited_expert_s", "expert communication, limited",
                               limited_estimate.expert_s, limited.expert.time_s));
  return out;
}

report::Plot plot_of(const std::vector<LinkLimitPoint>& curve) {
  report::PlotLine closed{.name = "formula", .points = {}};
  report::PlotLine simulated{.name = "simulated", .points = {}, .is_simulated = true};
  for (const LinkLimitPoint& point : curve) {
    closed.points.push_back({point.gb_per_s, point.estimated_slowdown * percent});
    simulated.points.push_back({point.gb_per_s, point.slowdown * percent});
  }
  report::Plot out;
  out.title = "Effect of a bandwidth limit on a training step";
  out.x.is_logarithmic = true;
  out.y = {.title = "increase in step time, %"};
  out.lines = {std::move(closed), std::move(simulated)};
  return out;
}

std::vector<impact::Parameter> link_limit_given(const LinkLimitOptions& options,
                                                const throughput::Training& training,
                                                const throughput::Step& step) {
  const throughput::Layout& layout = step.layout;
  std::vector<impact::Parameter> out{{"--system", options.job.machine.system},
                                     {"--chips", std::to_string(training.fabric.chips)},
                                     {"--model", training.model.id},
                                     {"--tokens", fmt::format("{}", options.job.work.tokens)},
                                     {"--tp", std::to_string(layout.tensor)},
                                     {"--pp", std::to_string(layout.pipeline)},
                                     {"--dp", std::to_string(layout.data)},
                                     {"--ep", std::to_string(layout.expert)},
                                     {"--mfu", fmt::format("{:g}", options.job.work.mfu)}};
  const throughput::LinkLimit& limit = options.limit;
  if (limit.scale_up_gb_per_s > 0)
    out.push_back({"--scale-up-gb-per-s", fmt::format("{}", limit.scale_up_gb_per_s)});
  if (limit.scale_out_gb_per_s > 0)
    out.push_back({"--scale-out-gb-per-s", fmt::format("{}", limit.scale_out_gb_per_s)});
  return out;
}

std::string link_limit_summary(const throughput::LinkLimit& limit,
                               const throughput::Training& training, const LinkLimitCost& cost) {
  std::vector<std::string> limits;
  if (limit.scale_up_gb_per_s > 0) {
    limits.push_back(
        fmt::format("{:g} GB/s one way within a server or supernode", limit.scale_up_gb_per_s));
  }
  if (limit.scale_out_gb_per_s > 0) {
    limits.push_back(
        fmt::format("{:g} GB/s one way between servers or supernodes", limit.scale_out_gb_per_s));
  }
  const auto [least, most] = std::minmax({cost.slowdown(), cost.estimated_slowdown()});
  const std::string from = impact::percent_words(least);
  const std::string to = impact::percent_words(most);
  return fmt::format(
      "Limiting each GPU's links to {} makes training {} take an estimated {} longer.",
      fmt::join(limits, " and "), job_words(training), from == to ? to : from + " to " + to);
}

Outcome<Exit> answer_link_limit(const LinkLimitOptions& options, const Session& session) {
  const throughput::LinkLimit& limit = options.limit;
  if (limit.scale_up_gb_per_s == 0 && limit.scale_out_gb_per_s == 0) {
    return refuse(errc::usage_wrong, "--scale-up-gb-per-s",
                  "Give --scale-up-gb-per-s, --scale-out-gb-per-s or both.");
  }
  DAYMARK_TRY(const throughput::Training training, chosen_machine(options.job.machine));
  DAYMARK_TRY(const throughput::StepWork work, chosen_work(options.job));
  DAYMARK_TRY(const throughput::Step step,
              throughput::best_step(training, options.job.layout, work));
  DAYMARK_TRY(const LinkLimitCost cost, throughput::cost_of(training, step.layout, work, limit));
  const bool is_up = limit.scale_up_gb_per_s > 0;
  const auto kind = is_up ? throughput::LinkKind::scale_up : throughput::LinkKind::scale_out;
  DAYMARK_TRY(const auto curve, throughput::cost_curve(training, step.layout, work, kind));

  impact::Estimate answer;
  answer.summary = link_limit_summary(limit, training, cost);
  answer.question = "How much does a bandwidth limit between GPUs slow down this job?";
  answer.given = link_limit_given(options, training, step);
  answer.figures = figures_of(cost);
  answer.closed_form =
      "6 P T / (N F mfu) + 4 L 2 (t-1)/t S / B + 2 (d-1)/d G / B, plus pipeline idle time";
  answer.simulation =
      "each microbatch in turn, with collectives modelled as in `daymark twin collective`";
  answer.notes = {
      "Bandwidths are one-way. A rule that counts both directions states twice the number.",
      "The parallel layout is the same with and without the limit. A different layout may lose "
      "less time.",
      "These results are modelled, not measured. See docs/design/models.md for the assumptions."};
  answer.plot = plot_of(curve);
  answer.plot.x.title =
      fmt::format("GB/s that a GPU sends {}, one way",
                  is_up ? "within its server or supernode" : "to other servers or supernodes");
  answer.plot.marks = {is_up ? limit.scale_up_gb_per_s : limit.scale_out_gb_per_s};
  return print_answer(answer, options.svg, session);
}

}  // namespace

void add_link_limit(CLI::App& family, Session& session) {
  auto options = std::make_shared<LinkLimitOptions>();
  CLI::App* command = family.add_subcommand(
      "link-limit", "Estimate how a bandwidth limit between GPUs affects a training job");
  add_machine_options(*command, options->job.machine);
  add_training_options(*command, options->job);
  command->add_option("--scale-up-gb-per-s", options->limit.scale_up_gb_per_s,
                      "Limit on what a GPU can send within its server or supernode, in GB/s");
  command->add_option("--scale-out-gb-per-s", options->limit.scale_out_gb_per_s,
                      "Limit on what a GPU can send to other servers or supernodes, in GB/s");
  add_svg_option(*command, options->svg);
  command->footer(
      "Example: daymark twin link-limit --system hgx-h100 --chips 512 --model 70b --tp 8 "
      "--scale-up-gb-per-s 200");
  session.on_run(*command, [options, &session] { return answer_link_limit(*options, session); });
}

}  // namespace daymark::cli
