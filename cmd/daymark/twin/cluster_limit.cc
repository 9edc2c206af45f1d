// daymark twin cluster-limit: what a limit on the size of a cluster costs a training run.
#include "daymark/model/throughput/cluster_limit.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "common/answer_printer.h"
#include "common/data_files.h"
#include "twin/step.h"
#include "twin/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/catalog/errors.h"
#include "daymark/catalog/names.h"
#include "daymark/model/impact/number_format.h"

namespace daymark::cli {

namespace {

using throughput::ClusterJob;
using throughput::JoinedClusters;
using throughput::JoinedTime;

constexpr double gradient_bytes = 2;

struct ClusterLimitOptions {
  MachineOptions machine;  ///< of which the catalogue and the model are asked for
  std::string chip;
  std::string format = "bf16";
  std::string svg;
  double licensed = 0;
  double training_tokens = 0;
  double step_tokens = 16e6;
  std::optional<double> mfu;
  double days = 0;
  JoinedClusters joined{.clusters = 1};
  double link_gbit_per_s = 0;
  double link_delay_ms = 0;
};

Outcome<void> check_cluster(const ClusterLimitOptions& options) {
  if (!(options.licensed >= 1))
    return refuse(errc::usage_wrong, "--licensed", "--licensed must be at least 1.");
  if (!(options.training_tokens >= 1)) {
    return refuse(errc::usage_wrong, "--training-tokens",
                  "--training-tokens must be at least 1, for example 15T.");
  }
  const bool is_part = options.step_tokens >= 1 && options.step_tokens <= options.training_tokens;
  if (!is_part) {
    return refuse(errc::usage_wrong, "--tokens",
                  "--tokens must be between 1 and the value of --training-tokens.");
  }
  const bool is_share = !options.mfu || (*options.mfu > 0 && *options.mfu <= 1);
  if (!is_share) {
    return refuse(errc::usage_wrong, "--mfu",
                  "--mfu must be greater than 0 and at most 1, for example 0.4.");
  }
  if (!(options.days >= 0))
    return refuse(errc::usage_wrong, "--days", "--days must be greater than 0.");
  if (!(options.link_delay_ms >= 0))
    return refuse(errc::usage_wrong, "--link-delay-ms", "--link-delay-ms must not be negative.");
  return {};
}

/// A training job, with the efficiency that published runs suggest for it.
struct RunEstimate {
  throughput::Model model;
  catalog::Chip chip;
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

Outcome<RunEstimate> estimate_run(const ClusterLimitOptions& options) {
  MachineOptions machine = options.machine;
  // Width and number of layers don't matter here.
  if (machine.model.empty()) machine.layers = machine.hidden = 1;
  RunEstimate out;
  DAYMARK_TRY(out.model, chosen_model(machine));
  DAYMARK_TRY(const catalog::Catalog catalog, catalog::load_catalog(machine.catalog));
  DAYMARK_TRY(out.chip, throughput::chip_of(catalog, options.chip));
  DAYMARK_TRY(const throughput::Format format, throughput::format_named(options.format));
  constexpr double operations = 6;
  out.job.operations = operations * out.model.active_parameters * options.training_tokens;
  out.job.operations_per_step = operations * out.model.active_parameters * options.step_tokens;
  DAYMARK_TRY(out.job.operations_per_s, throughput::peak_of(out.chip, format));

  DAYMARK_TRY(const auto all, chosen_runs(machine));
  const std::vector<catalog::TrainingRun> runs = comparable_runs(all, out.model);
  if (runs.empty())
    return refuse(errc::catalog_unknown, "training_runs.csv", "the table has no rows");
  const auto same = std::ranges::find(runs, out.model.id, &catalog::TrainingRun::id);
  if (same != runs.end()) out.published = *same;
  // Published shares are of the BF16 peak, even for a run in FP8. The 8-bit peaks are twice as
  // high.
  const double scale =
      throughput::bytes_of(format) / throughput::bytes_of(throughput::Format::bf16);
  out.fast = out.slow = out.job;
  out.fast.mfu =
      scale * std::ranges::max_element(runs, {}, &catalog::TrainingRun::best_mfu)->best_mfu;
  out.slow.mfu = scale * runs.front().mfu;
  out.job.mfu = options.mfu.value_or(scale * out.published.value_or(runs[runs.size() / 2]).mfu);
  return out;
}

impact::Quantity plain_figure(std::string name, std::string text, std::string unit, double value) {
  return {.name = std::move(name),
          .text = std::move(text),
          .unit = std::move(unit),
          .value = value,
          .simulated = std::nullopt};
}

void add_joined(impact::Estimate& answer, const JoinedTime& time, std::uint32_t clusters) {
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

Outcome<report::Plot> days_plot(const ClusterJob& job, const ClusterLimitOptions& options,
                                const JoinedClusters& joined) {
  constexpr int points = 13;
  constexpr double span = 8;  ///< down to an eighth of the licence, up to eight times as many
  report::PlotLine one{.name = "one cluster", .points = {}};
  report::PlotLine closed{.name = fmt::format("{} connected", joined.clusters), .points = {}};
  report::PlotLine simulated{.name = "simulated", .points = {}, .is_simulated = true};
  for (int i = 0; i < points; ++i) {
    const double chips = options.licensed * std::pow(span, 2.0 * i / (points - 1) - 1);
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
  out.marks = {options.licensed};
  return out;
}

std::vector<impact::Parameter> cluster_limit_given(const ClusterLimitOptions& options,
                                                   const RunEstimate& estimate) {
  std::vector<impact::Parameter> out{
      {"--chip", options.chip},
      {"--licensed", fmt::format("{}", options.licensed)},
      {"--model", estimate.model.id},
      {"--training-tokens", fmt::format("{}", options.training_tokens)},
      {"--mfu", fmt::format("{:g}", estimate.job.mfu)}};
  if (options.days > 0) out.push_back({"--days", fmt::format("{}", options.days)});
  if (options.joined.clusters < 2) return out;
  out.push_back({"--licences", std::to_string(options.joined.clusters)});
  out.push_back({"--link-gbit-per-s", fmt::format("{}", options.link_gbit_per_s)});
  out.push_back({"--tokens", fmt::format("{}", options.step_tokens)});
  out.push_back({"--steps-apart", std::to_string(options.joined.steps_apart)});
  return out;
}

/// How long the published run would take with this job's tokens and number of chips.
double published_days(const catalog::TrainingRun& run, const ClusterLimitOptions& options) {
  return run.chip_hours / options.licensed / 24 * options.training_tokens / run.tokens;
}

void add_days_range(const RunEstimate& estimate, const ClusterLimitOptions& options,
                    impact::Estimate& answer) {
  answer.figures.push_back(plain_figure("days_low", "at the highest published efficiency", "days",
                                        throughput::days_of(estimate.fast, options.licensed)));
  answer.figures.push_back(plain_figure("days_high", "at the lowest published efficiency", "days",
                                        throughput::days_of(estimate.slow, options.licensed)));
  answer.notes.push_back(fmt::format(
      "Published runs reached {} to {} of this format's peak. Other chips and software may reach "
      "more or less.",
      impact::percent_words(estimate.slow.mfu), impact::percent_words(estimate.fast.mfu)));
  if (!estimate.published) return;
  const catalog::TrainingRun& run = *estimate.published;
  answer.figures.push_back(plain_figure("published_days", "the published run, scaled to this size",
                                        "days", published_days(run, options)));
  answer.notes.push_back(
      fmt::format("The published {} run took {} hours of {} for {} tokens. Source: {}.", run.name,
                  impact::number_words(run.chip_hours), catalog::full_name(run.chip),
                  impact::rounded_words(run.tokens), run.from.source));
  if (!options.mfu) {
    answer.notes.emplace_back(
        "The first result uses that run's efficiency, so the run is not an independent check of "
        "it.");
  }
}

std::string range_words(double low, double high) {
  return impact::rounded_words(low) + " to " + impact::rounded_words(high);
}

Outcome<std::string> cluster_summary(const RunEstimate& estimate,
                                     const ClusterLimitOptions& options,
                                     const JoinedClusters& joined) {
  const auto days = [&](const ClusterJob& job) {
    return throughput::days_of(job, options.licensed);
  };
  std::string out = fmt::format(
      "Training {} on {} tokens with {} takes an estimated {} days at the efficiency of published "
      "runs",
      model_words(estimate.model), impact::rounded_words(options.training_tokens),
      chips_words(options.licensed, estimate.chip),
      range_words(days(estimate.fast), days(estimate.slow)));
  if (options.mfu) {
    out +=
        fmt::format(", or {} days at {} of peak performance",
                    impact::rounded_words(days(estimate.job)), impact::percent_words(*options.mfu));
  }
  if (options.days > 0) {
    out +=
        fmt::format("; finishing in {} requires {} GPUs", impact::count_words(options.days, "day"),
                    range_words(throughput::chips_for(estimate.fast, options.days),
                                throughput::chips_for(estimate.slow, options.days)));
  }
  if (joined.clusters > 1) {
    DAYMARK_TRY(const JoinedTime fast,
                throughput::joined_time(estimate.fast, options.licensed, joined));
    DAYMARK_TRY(const JoinedTime slow,
                throughput::joined_time(estimate.slow, options.licensed, joined));
    out += fmt::format("; {} such clusters connected at {:g} Gbit/s take {} days", joined.clusters,
                       options.link_gbit_per_s, range_words(fast.days, slow.days));
  }
  if (!estimate.published) return out + ".";
  const catalog::TrainingRun& run = *estimate.published;
  return fmt::format("{}; the published {} run corresponds to {} days on {}.", out, run.name,
                     impact::rounded_words(published_days(run, options)),
                     chips_words(options.licensed, run.chip));
}

Outcome<Exit> answer_cluster_limit(const ClusterLimitOptions& options, const Session& session) {
  DAYMARK_CHECK(check_cluster(options));
  DAYMARK_TRY(const RunEstimate estimate, estimate_run(options));
  const ClusterJob& job = estimate.job;
  constexpr double bit_of_gbit = 1e9;
  constexpr double ms_of_s = 1e3;
  JoinedClusters joined = options.joined;
  joined.exchanged_bytes = gradient_bytes * estimate.model.parameters;
  joined.link_bit_per_s = options.link_gbit_per_s * bit_of_gbit;
  joined.link_delay_s = options.link_delay_ms / ms_of_s;

  impact::Estimate answer;
  answer.question = "How much does a cluster size limit slow down this training run?";
  answer.given = cluster_limit_given(options, estimate);
  answer.figures.push_back(plain_figure("days", "time on one cluster of the licensed size", "days",
                                        throughput::days_of(job, options.licensed)));
  DAYMARK_TRY(const JoinedTime alone,
              throughput::joined_time(job, options.licensed, {.clusters = 1}));
  answer.figures.back().simulated = alone.simulated_days;
  add_days_range(estimate, options, answer);
  if (options.days > 0) {
    answer.figures.push_back(
        plain_figure("chips_needed", "smallest cluster that meets the deadline", "accelerators",
                     throughput::chips_for(job, options.days)));
  }
  answer.closed_form = "6 P D / (N F mfu)";
  answer.simulation = "each cluster, step by step";
  if (joined.clusters > 1) {
    DAYMARK_TRY(const JoinedTime time, throughput::joined_time(job, options.licensed, joined));
    add_joined(answer, time, joined.clusters);
    answer.closed_form += "; connected clusters add 2 (k-1)/k S / b per exchange";
    answer.simulation +=
        ", and each part of each exchange as it travels around the ring of clusters";
  }
  answer.notes.emplace_back(
      "The fraction of peak performance (--mfu) is assumed to be the same for every cluster size.");
  answer.notes.emplace_back(
      "These results are modelled, not measured. See docs/design/models.md for the assumptions.");
  DAYMARK_TRY(answer.summary, cluster_summary(estimate, options, joined));
  DAYMARK_TRY(answer.plot, days_plot(job, options, joined));
  return print_answer(answer, options.svg, session);
}

void add_joined_options(CLI::App& command, ClusterLimitOptions& options) {
  command.add_option("--licences", options.joined.clusters,
                     "Number of clusters of the licensed size that train the model together");
  command.add_option("--link-gbit-per-s", options.link_gbit_per_s,
                     "Bandwidth from each cluster to the next, in Gbit/s");
  command.add_option("--link-delay-ms", options.link_delay_ms,
                     "One-way latency between clusters, in ms");
  command.add_option("--steps-apart", options.joined.steps_apart,
                     "Number of training steps between two exchanges among the clusters");
  command.add_option("--overlap", options.joined.overlap,
                     "Fraction of those steps that can overlap with an exchange, from 0 to 1");
  command.add_option("--tokens", options.step_tokens, "Tokens per training step, such as 16M")
      ->transform(large_number());
}

}  // namespace

void add_cluster_limit(CLI::App& family, Session& session) {
  auto options = std::make_shared<ClusterLimitOptions>();
  CLI::App* command = family.add_subcommand(
      "cluster-limit", "Estimate how a cluster size limit affects a training run");
  options->machine.catalog = data_path("catalog");
  command->add_option("--chip", options->chip, "Chip model, such as H100, H20 or 910C")->required();
  command->add_option("--licensed", options->licensed, "Number of GPUs allowed in one cluster")
      ->required();
  add_model_options(*command, options->machine);
  command
      ->add_option("--training-tokens", options->training_tokens,
                   "Total tokens in the training run, such as 15T")
      ->transform(large_number())
      ->required();
  command->add_option(
      "--mfu", options->mfu,
      "Fraction of peak performance that the whole run reaches (default: from published runs)");
  command->add_option("--format", options->format, "Number format: bf16, fp8 or int8");
  command->add_option("--days", options->days,
                      "Deadline in days; also prints the smallest cluster that meets it");
  command->add_option("--catalog", options->machine.catalog, "Directory of the hardware catalogue");
  add_joined_options(*command, *options);
  add_svg_option(*command, options->svg);
  command->footer(
      "Example: daymark twin cluster-limit --chip h100-sxm --licensed 8192 --model 405b "
      "--training-tokens 15.6T --licences 2 --link-gbit-per-s 100");
  session.on_run(*command, [options, &session] { return answer_cluster_limit(*options, session); });
}

}  // namespace daymark::cli
