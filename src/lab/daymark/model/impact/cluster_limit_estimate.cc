#include "daymark/model/impact/cluster_limit_estimate.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/catalog/errors.h"
#include "daymark/catalog/names.h"
#include "daymark/model/impact/job_summary.h"
#include "daymark/model/impact/number_format.h"

namespace daymark::impact {

namespace {

using throughput::ClusterJob;
using throughput::JoinedClusters;
using throughput::JoinedTime;

constexpr double gradient_bytes = 2;

/// A training job, with the efficiency that published runs suggest for it.
struct RunEstimate {
  ClusterJob job;   ///< at --mfu, or else at the most likely efficiency
  ClusterJob fast;  ///< at the highest published efficiency
  ClusterJob slow;  ///< at the lowest
  std::optional<catalog::TrainingRun> published;  ///< a run of the same model
};

/// Small models use a cluster less efficiently, so their runs say little about a large model.
std::vector<catalog::TrainingRun> comparable_runs(std::vector<catalog::TrainingRun> runs,
                                                  const throughput::Model& model) {
  constexpr double large = 30e9;
  const auto is_small = [](const catalog::TrainingRun& run) {
    return run.active_parameters < large;
  };
  if (model.active_parameters >= large && !std::ranges::all_of(runs, is_small))
    std::erase_if(runs, is_small);
  std::ranges::sort(runs, {}, &catalog::TrainingRun::mfu);
  return runs;
}

Outcome<RunEstimate> estimate_run(const ClusterLimitQuery& query) {
  RunEstimate out;
  constexpr double operations = 6;
  out.job.operations = operations * query.model.active_parameters * query.training_tokens;
  out.job.operations_per_step = operations * query.model.active_parameters * query.step_tokens;
  DAYMARK_TRY(out.job.operations_per_s, throughput::peak_of(query.chip, query.format));

  const std::vector<catalog::TrainingRun> runs = comparable_runs(query.runs, query.model);
  if (runs.empty())
    return refuse(errc::catalog_unknown, "training_runs.csv", "the table has no rows");
  const auto same = std::ranges::find(runs, query.model.id, &catalog::TrainingRun::id);
  if (same != runs.end()) out.published = *same;
  // Published utilisation refers to the BF16 peak, even for a run in FP8. The 8-bit peaks are twice
  // as high.
  const double scale =
      throughput::bytes_of(query.format) / throughput::bytes_of(throughput::Format::bf16);
  out.fast = out.slow = out.job;
  out.fast.mfu =
      scale * std::ranges::max_element(runs, {}, &catalog::TrainingRun::best_mfu)->best_mfu;
  out.slow.mfu = scale * runs.front().mfu;
  out.job.mfu = query.mfu.value_or(scale * out.published.value_or(runs[runs.size() / 2]).mfu);
  return out;
}

EstimatedValue plain_figure(std::string name, std::string text, std::string unit, double value) {
  return {.name = std::move(name),
          .text = std::move(text),
          .unit = std::move(unit),
          .value = value,
          .simulated = std::nullopt};
}

void add_joined(Estimate& answer, const JoinedTime& time, std::uint32_t clusters) {
  const std::string several = fmt::format("{} connected clusters", clusters);
  answer.figures.push_back(
      plain_figure("exchange_s", "time per exchange between clusters", "s", time.exchange_s));
  answer.figures.push_back(
      plain_figure("joined_days", several + ": training time", "days", time.days));
  answer.figures.back().simulated = time.simulated_days;
  answer.figures.push_back(plain_figure("joined_worth_chips",
                                        several + ": equivalent single cluster", "accelerators",
                                        time.worth_chips));
}

Outcome<report::Plot> days_plot(const ClusterJob& job, const ClusterLimitQuery& query,
                                const JoinedClusters& joined) {
  constexpr int points = 13;
  constexpr double span = 8;  ///< The x axis runs from 1/8 to 8 times the licensed size.
  report::PlotLine one{.name = "one cluster", .points = {}};
  report::PlotLine closed{.name = fmt::format("{} connected", joined.clusters), .points = {}};
  report::PlotLine simulated{.name = "simulated", .points = {}, .is_simulated = true};
  for (int i = 0; i < points; ++i) {
    const double chips = query.licensed * std::pow(span, 2.0 * i / (points - 1) - 1);
    one.points.push_back({chips, throughput::days_of(job, chips)});
    if (joined.clusters < 2) continue;
    DAYMARK_TRY(const JoinedTime time, throughput::joined_time(job, chips, joined));
    closed.points.push_back({chips, time.days});
    simulated.points.push_back({chips, time.simulated_days});
  }
  report::Plot out;
  out.title = "Training time in days by cluster size";
  out.x = {.title = "GPUs per cluster", .is_logarithmic = true};
  out.y = {.title = "days", .is_logarithmic = true};
  out.lines = {std::move(one)};
  if (joined.clusters > 1) {
    out.lines.push_back(std::move(closed));
    out.lines.push_back(std::move(simulated));
  }
  out.marks = {query.licensed};
  return out;
}

std::vector<Parameter> cluster_limit_given(const ClusterLimitQuery& query,
                                           const RunEstimate& estimate) {
  std::vector<Parameter> out{{"--gpu-model", query.chip_name},
                             {"--licensed", fmt::format("{}", query.licensed)},
                             {"--model", query.model.id},
                             {"--training-tokens", fmt::format("{}", query.training_tokens)},
                             {"--mfu", fmt::format("{:g}", estimate.job.mfu)}};
  if (query.days > 0) out.push_back({"--deadline-days", fmt::format("{}", query.days)});
  if (query.joined.clusters < 2) return out;
  out.push_back({"--licences", std::to_string(query.joined.clusters)});
  out.push_back({"--link-gbit-per-s", fmt::format("{}", query.link_gbit_per_s)});
  out.push_back({"--tokens", fmt::format("{}", query.step_tokens)});
  out.push_back({"--steps-apart", std::to_string(query.joined.steps_apart)});
  return out;
}

/// How long the published run would take with this job's tokens and number of chips.
double published_days(const catalog::TrainingRun& run, const ClusterLimitQuery& query) {
  return run.chip_hours / query.licensed / 24 * query.training_tokens / run.tokens;
}

void add_days_range(const RunEstimate& estimate, const ClusterLimitQuery& query, Estimate& answer) {
  answer.figures.push_back(plain_figure("days_low", "at the highest published efficiency", "days",
                                        throughput::days_of(estimate.fast, query.licensed)));
  answer.figures.push_back(plain_figure("days_high", "at the lowest published efficiency", "days",
                                        throughput::days_of(estimate.slow, query.licensed)));
  answer.notes.push_back(fmt::format(
      "Published runs reached {} to {} of this format's peak. Other chips and software may reach "
      "more or less.",
      percent_words(estimate.slow.mfu), percent_words(estimate.fast.mfu)));
  if (!estimate.published) return;
  const catalog::TrainingRun& run = *estimate.published;
  answer.figures.push_back(plain_figure("published_days", "the published run, scaled to this size",
                                        "days", published_days(run, query)));
  answer.notes.push_back(
      fmt::format("The published {} run took {} hours of {} for {} tokens. Source: {}.", run.name,
                  number_words(run.chip_hours), catalog::full_name(run.chip),
                  rounded_words(run.tokens), run.from.source));
  if (!query.mfu) {
    answer.notes.emplace_back(
        "The first result uses that run's efficiency, so the run is not an independent check of "
        "it.");
  }
}

std::string interval_words(double low, double high) {
  return rounded_words(low) + " to " + rounded_words(high);
}

Outcome<std::string> cluster_summary(const RunEstimate& estimate, const ClusterLimitQuery& query,
                                     const JoinedClusters& joined) {
  const auto days = [&](const ClusterJob& job) { return throughput::days_of(job, query.licensed); };
  std::string out = fmt::format(
      "Training {} on {} tokens with {} takes an estimated {} days at the efficiency of published "
      "runs",
      model_words(query.model), rounded_words(query.training_tokens),
      chips_words(query.licensed, query.chip),
      interval_words(days(estimate.fast), days(estimate.slow)));
  if (query.mfu) {
    out += fmt::format(", or {} days at {} of peak performance", rounded_words(days(estimate.job)),
                       percent_words(*query.mfu));
  }
  if (query.days > 0) {
    out += fmt::format("; finishing in {} requires {} GPUs", count_words(query.days, "day"),
                       interval_words(throughput::chips_for(estimate.fast, query.days),
                                      throughput::chips_for(estimate.slow, query.days)));
  }
  if (joined.clusters > 1) {
    DAYMARK_TRY(const JoinedTime fast,
                throughput::joined_time(estimate.fast, query.licensed, joined));
    DAYMARK_TRY(const JoinedTime slow,
                throughput::joined_time(estimate.slow, query.licensed, joined));
    out += fmt::format("; {} such clusters connected at {:g} Gbit/s take {} days", joined.clusters,
                       query.link_gbit_per_s, interval_words(fast.days, slow.days));
  }
  if (!estimate.published) return out + ".";
  const catalog::TrainingRun& run = *estimate.published;
  return fmt::format("{}; the published {} run corresponds to {} days on {}.", out, run.name,
                     rounded_words(published_days(run, query)),
                     chips_words(query.licensed, run.chip));
}

}  // namespace

Outcome<void> validate(const ClusterLimitQuery& query) {
  if (!(query.licensed >= 1))
    return refuse(errc::usage_wrong, "--licensed", "--licensed must be at least 1.");
  if (!(query.training_tokens >= 1)) {
    return refuse(errc::usage_wrong, "--training-tokens",
                  "--training-tokens must be at least 1, for example 15T.");
  }
  const bool is_part = query.step_tokens >= 1 && query.step_tokens <= query.training_tokens;
  if (!is_part) {
    return refuse(errc::usage_wrong, "--tokens",
                  "--tokens must be between 1 and the value of --training-tokens.");
  }
  const bool is_share = !query.mfu || (*query.mfu > 0 && *query.mfu <= 1);
  if (!is_share) {
    return refuse(errc::usage_wrong, "--mfu",
                  "--mfu must be greater than 0 and at most 1, for example 0.4.");
  }
  if (!(query.days >= 0))
    return refuse(errc::usage_wrong, "--deadline-days", "--deadline-days must be greater than 0.");
  if (!(query.link_delay_ms >= 0))
    return refuse(errc::usage_wrong, "--link-delay-ms", "--link-delay-ms must not be negative.");
  return {};
}

Outcome<Estimate> estimate_cluster_limit(const ClusterLimitQuery& query) {
  DAYMARK_CHECK(validate(query));
  DAYMARK_TRY(const RunEstimate estimate, estimate_run(query));
  const ClusterJob& job = estimate.job;
  constexpr double bits_per_gbit = 1e9;
  constexpr double ms_per_s = 1e3;
  JoinedClusters joined = query.joined;
  joined.exchanged_bytes = gradient_bytes * query.model.parameters;
  joined.link_bit_per_s = query.link_gbit_per_s * bits_per_gbit;
  joined.link_delay_s = query.link_delay_ms / ms_per_s;

  Estimate answer;
  answer.question = "How much does a cluster size limit slow down this training run?";
  answer.given = cluster_limit_given(query, estimate);
  answer.figures.push_back(plain_figure("days", "time on one cluster of the licensed size", "days",
                                        throughput::days_of(job, query.licensed)));
  DAYMARK_TRY(const JoinedTime alone,
              throughput::joined_time(job, query.licensed, {.clusters = 1}));
  answer.figures.back().simulated = alone.simulated_days;
  add_days_range(estimate, query, answer);
  if (query.days > 0) {
    answer.figures.push_back(plain_figure("chips_needed",
                                          "smallest cluster that meets the deadline",
                                          "accelerators", throughput::chips_for(job, query.days)));
  }
  answer.closed_form = "6 P D / (N F mfu)";
  answer.simulation = "each cluster, step by step";
  if (joined.clusters > 1) {
    DAYMARK_TRY(const JoinedTime time, throughput::joined_time(job, query.licensed, joined));
    add_joined(answer, time, joined.clusters);
    answer.closed_form += "; connected clusters add 2 (k-1)/k S / b per exchange";
    answer.simulation +=
        ", and each part of each exchange as it travels around the ring of clusters";
  }
  answer.notes.emplace_back(
      "The fraction of peak performance (--mfu) is assumed to be the same for every cluster size.");
  answer.notes.emplace_back(
      "These results are modelled, not measured. See docs/design/models.md for the assumptions.");
  DAYMARK_TRY(answer.summary, cluster_summary(estimate, query, joined));
  DAYMARK_TRY(answer.plot, days_plot(job, query, joined));
  return answer;
}

}  // namespace daymark::impact
