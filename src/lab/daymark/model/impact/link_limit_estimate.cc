#include "daymark/model/impact/link_limit_estimate.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/model/impact/job_summary.h"
#include "daymark/model/impact/number_format.h"

namespace daymark::impact {

namespace {

using throughput::LinkLimitCost;
using throughput::LinkLimitPoint;

constexpr double to_percent = 100;
/// The formula assumes the rate of large messages, which smaller messages do not reach.
constexpr double collective_tolerance = 0.2;

EstimatedValue seconds_figure(std::string name, std::string text, double closed, double simulated) {
  return {.name = std::move(name),
          .text = std::move(text),
          .unit = "s",
          .value = closed,
          .simulated = simulated,
          .tolerance = collective_tolerance};
}

std::vector<EstimatedValue> link_limit_figures(const LinkLimitCost& cost) {
  const auto& [free, free_estimate] = cost.free;
  const auto& [limited, limited_estimate] = cost.limited;
  std::vector<EstimatedValue> out{
      seconds_figure("step_s", "step time without the limit", free_estimate.time_s(),
                     free.time_s()),
      seconds_figure("limited_step_s", "step time with the limit", limited_estimate.time_s(),
                     limited.time_s()),
      {.name = "slowdown_percent",
       .text = "increase in step time",
       .unit = "%",
       .value = cost.estimated_slowdown() * to_percent,
       .simulated = cost.slowdown() * to_percent,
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

report::Plot slowdown_plot(const std::vector<LinkLimitPoint>& curve) {
  report::PlotLine closed{.name = "formula", .points = {}};
  report::PlotLine simulated{.name = "simulated", .points = {}, .is_simulated = true};
  for (const LinkLimitPoint& point : curve) {
    closed.points.push_back({point.gb_per_s, point.estimated_slowdown * to_percent});
    simulated.points.push_back({point.gb_per_s, point.slowdown * to_percent});
  }
  report::Plot out;
  out.title = "Effect of a bandwidth limit on a training step";
  out.x.is_logarithmic = true;
  out.y = {.title = "increase in step time, %"};
  out.lines = {std::move(closed), std::move(simulated)};
  return out;
}

std::vector<Parameter> link_limit_given(const LinkLimitQuery& query,
                                        const throughput::Training& training,
                                        const throughput::Step& step) {
  const throughput::Layout& layout = step.layout;
  std::vector<Parameter> out{{"--system", query.system_name},
                             {"--gpus", std::to_string(training.fabric.chips)},
                             {"--model", training.model.id},
                             {"--tokens", fmt::format("{}", query.work.tokens)},
                             {"--tp", std::to_string(layout.tensor)},
                             {"--pp", std::to_string(layout.pipeline)},
                             {"--dp", std::to_string(layout.data)},
                             {"--ep", std::to_string(layout.expert)},
                             {"--mfu", fmt::format("{:g}", query.work.mfu)}};
  const throughput::LinkLimit& limit = query.limit;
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
  const std::string from = percent_words(least);
  const std::string to = percent_words(most);
  return fmt::format(
      "Limiting each GPU's links to {} makes training {} take an estimated {} longer.",
      fmt::join(limits, " and "), job_words(training), from == to ? to : from + " to " + to);
}

}  // namespace

Outcome<Estimate> estimate_link_limit(const LinkLimitQuery& query) {
  const throughput::Training& training = query.training;
  const throughput::StepWork& work = query.work;
  const throughput::LinkLimit& limit = query.limit;
  DAYMARK_TRY(const throughput::Step step, throughput::best_step(training, query.layout, work));
  DAYMARK_TRY(const LinkLimitCost cost, throughput::cost_of(training, step.layout, work, limit));
  const bool is_up = limit.scale_up_gb_per_s > 0;
  const auto kind = is_up ? throughput::LinkKind::scale_up : throughput::LinkKind::scale_out;
  DAYMARK_TRY(const auto curve, throughput::cost_curve(training, step.layout, work, kind));

  Estimate answer;
  answer.summary = link_limit_summary(limit, training, cost);
  answer.question = "How much does a bandwidth limit between GPUs slow down this job?";
  answer.given = link_limit_given(query, training, step);
  answer.figures = link_limit_figures(cost);
  answer.closed_form =
      "6 P T / (N F mfu) + 4 L 2 (t-1)/t S / B + 2 (d-1)/d G / B, plus pipeline idle time";
  answer.simulation =
      "each microbatch in turn, with collectives modelled as in `daymark simulate collective`";
  answer.notes = {
      "Bandwidths are one-way. A rule that counts both directions states twice the number.",
      "The parallel layout is the same with and without the limit. A different layout may lose "
      "less time.",
      "These results are modelled, not measured. See docs/design/models.md for the assumptions."};
  answer.plot = slowdown_plot(curve);
  answer.plot.x.title =
      fmt::format("GB/s that a GPU sends {}, one way",
                  is_up ? "within its server or supernode" : "to other servers or supernodes");
  answer.plot.marks = {is_up ? limit.scale_up_gb_per_s : limit.scale_out_gb_per_s};
  return answer;
}

}  // namespace daymark::impact
