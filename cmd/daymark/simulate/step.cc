// daymark simulate step|serve|link-limit|cluster-limit: estimates how fast a model is trained or
// served, and what a limit on the links or on the size of a cluster costs.
#include "daymark/model/throughput/step.h"

#include <map>

#include "common/answer_printer.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/catalog/names.h"
#include "daymark/catalog/training_runs.h"
#include "daymark/model/impact/cluster_limit_estimate.h"
#include "daymark/model/impact/job_summary.h"
#include "daymark/model/impact/link_limit_estimate.h"
#include "daymark/model/throughput/step_print.h"
#include "daymark/workbook/table_file.h"

namespace daymark::cli {

namespace {

/// The options that select the system and the model.
struct MachineOptions {
  std::string catalog = data_path("catalog");
  std::string models = data_path("workload/models.csv");
  std::string system;
  std::uint32_t chips = 0;
  std::string model;
  double parameters = 0;
  double layers = 0;
  double hidden = 0;
};

/// The options of a training job. Parallel sizes that are 0 are chosen automatically.
struct TrainingOptions {
  MachineOptions machine;
  throughput::Layout layout{.tensor = 0, .pipeline = 0, .expert = 0};
  throughput::StepWork work;
  std::string format = "bf16";
  std::string algorithm = "ring";
};

/// Accepts numbers such as 16M, 70B and 16e6.
CLI::Validator large_number() {
  const std::map<std::string, double> units{{"k", 1e3}, {"m", 1e6}, {"b", 1e9}, {"t", 1e12}};
  return CLI::AsNumberWithUnit(units, CLI::AsNumberWithUnit::CASE_INSENSITIVE, "NUMBER[k|M|B|T]");
}

void add_model_options(CLI::App& command, MachineOptions& options) {
  command.add_option("--model", options.model,
                     "Model: 70b, 405b, deepseek-v3 or one from --models");
  command.add_option("--models", options.models,
                     "Table of models, such as data/workload/models.csv");
  command
      .add_option("--parameters", options.parameters,
                  "Number of parameters of a custom dense model")
      ->transform(large_number());
}

void add_machine_options(CLI::App& command, MachineOptions& options) {
  add_required(command, "--system", options.system,
               "System or GPU model, such as cm384, nvl72 or H100");
  add_required(command, "--gpus", options.chips, "Number of GPUs");
  add_model_options(command, options);
  command.add_option("--layers", options.layers, "Number of layers of a custom model");
  command.add_option("--hidden", options.hidden, "Hidden size of a custom model");
  add_catalog_option(command, options.catalog);
}

void add_training_options(CLI::App& command, TrainingOptions& options) {
  throughput::StepWork& work = options.work;
  work.tokens = 16e6;
  command.add_option("--tokens", work.tokens, "Tokens per step, such as 16M")
      ->transform(large_number());
  command.add_option("--sequence", work.sequence, "Sequence length in tokens");
  command.add_option("--tp", options.layout.tensor, "Tensor-parallel size");
  command.add_option("--pp", options.layout.pipeline, "Number of pipeline stages");
  command.add_option("--dp", options.layout.data, "Data-parallel size (number of model replicas)");
  command.add_option("--ep", options.layout.expert, "Expert-parallel size");
  command.add_option("--interleave", options.layout.interleave, "Model chunks per pipeline stage");
  command.add_option("--mfu", work.mfu, "Fraction of peak performance reached while computing");
  command.add_option(
      "--overlap", work.overlap,
      "Fraction of gradient and expert communication that overlaps with computation");
  command.add_option("--activation-bytes", work.activation_bytes,
                     "Activation bytes stored per token, layer and hidden unit");
  command.add_flag("--recompute", work.recomputes, "Recompute activations instead of storing them");
  command.add_option("--format", options.format, "Number format: bf16, fp8 or int8");
  command.add_option("--algorithm", options.algorithm,
                     "Tensor-parallel collective algorithm, such as ring or in-switch");
}

Outcome<throughput::Model> chosen_model(const MachineOptions& options) {
  if (options.model.empty())
    return throughput::dense_model(options.parameters, options.layers, options.hidden);
  if (options.parameters != 0 || options.layers != 0 || options.hidden != 0) {
    return refuse(
        errc::usage_wrong, "--model",
        "Give either --model, such as --model 70b, or --parameters, --layers and --hidden.");
  }
  DAYMARK_TRY(const std::string table, workbook::read_table(options.models));
  DAYMARK_TRY(const auto models, throughput::read_models(table, options.models));
  return throughput::find_model(models, options.model);
}

Outcome<throughput::Training> chosen_machine(const MachineOptions& options) {
  DAYMARK_TRY(const catalog::Catalog catalog, catalog::load_catalog(options.catalog));
  throughput::Training out;
  DAYMARK_TRY(out.model, chosen_model(options));
  DAYMARK_TRY(const catalog::System* const system, catalog::named_system(catalog, options.system));
  DAYMARK_TRY(out.fabric, fabric::fabric_of(catalog, system->id, options.chips));
  DAYMARK_TRY(out.chip, throughput::chip_of(catalog, out.fabric.chip));
  return out;
}

Outcome<throughput::StepWork> chosen_work(const TrainingOptions& options) {
  throughput::StepWork out = options.work;
  DAYMARK_TRY(out.format, throughput::format_named(options.format));
  DAYMARK_TRY(out.tensor_algorithm, collective::algorithm_named(options.algorithm));
  return out;
}

/// The published runs of the chosen catalogue, or the shipped ones if it has no such table.
Outcome<std::vector<catalog::TrainingRun>> chosen_runs(const MachineOptions& options) {
  const bool has_runs = path_exists(options.catalog + "/training_runs.csv");
  return catalog::load_training_runs(has_runs ? options.catalog : data_path("catalog"));
}

struct ModelServerOptions {
  MachineOptions machine;
  throughput::Layout layout{.tensor = 0, .expert = 0};
  throughput::ServeWork work;
  std::string format = "fp8";
};

Outcome<Exit> print_step(const TrainingOptions& options, const Session& session) {
  throughput::StepReport report;
  DAYMARK_TRY(report.training, chosen_machine(options.machine));
  DAYMARK_TRY(report.work, chosen_work(options));
  DAYMARK_TRY(report.step, throughput::best_step(report.training, options.layout, report.work));
  DAYMARK_TRY(const auto runs, chosen_runs(options.machine));
  print_summarized(impact::step_summary(report, runs), printed_json(throughput::to_json(report)),
                   throughput::to_text(report), session);
  return Exit::success;
}

Outcome<Exit> print_serving(const ModelServerOptions& options, const Session& session) {
  throughput::ServeReport report;
  report.work = options.work;
  DAYMARK_TRY(report.work.format, throughput::format_named(options.format));
  DAYMARK_TRY(report.system, chosen_machine(options.machine));
  DAYMARK_TRY(report.serving, throughput::best_serving(report.system, options.layout, report.work));
  print_summarized(impact::serving_summary(report), printed_json(throughput::to_json(report)),
                   throughput::to_text(report), session);
  return Exit::success;
}

struct LinkLimitOptions {
  TrainingOptions job;
  throughput::LinkLimit limit;
  std::string svg;
};

Outcome<Exit> answer_link_limit(const LinkLimitOptions& options, const Session& session) {
  const throughput::LinkLimit& limit = options.limit;
  if (limit.scale_up_gb_per_s == 0 && limit.scale_out_gb_per_s == 0) {
    return refuse(errc::usage_wrong, "--scale-up-gb-per-s",
                  "Give --scale-up-gb-per-s, --scale-out-gb-per-s or both.");
  }
  DAYMARK_TRY(const throughput::Training training, chosen_machine(options.job.machine));
  DAYMARK_TRY(const throughput::StepWork work, chosen_work(options.job));
  DAYMARK_TRY(const impact::Estimate answer,
              impact::estimate_link_limit({.system_name = options.job.machine.system,
                                           .training = training,
                                           .layout = options.job.layout,
                                           .work = work,
                                           .limit = limit}));
  return print_answer(answer, options.svg, session);
}

struct ClusterLimitOptions {
  MachineOptions machine;  ///< Only the catalogue and the model are used.
  std::string format = "bf16";
  std::string svg;
  impact::ClusterLimitQuery query;
};

Outcome<Exit> answer_cluster_limit(ClusterLimitOptions options, const Session& session) {
  impact::ClusterLimitQuery& query = options.query;
  MachineOptions& machine = options.machine;
  DAYMARK_CHECK(impact::validate(query));
  // The hidden size and the number of layers do not affect the result.
  if (machine.model.empty()) machine.layers = machine.hidden = 1;
  DAYMARK_TRY(query.model, chosen_model(machine));
  DAYMARK_TRY(const catalog::Catalog catalog, catalog::load_catalog(machine.catalog));
  DAYMARK_TRY(query.chip, throughput::chip_of(catalog, query.chip_name));
  DAYMARK_TRY(query.format, throughput::format_named(options.format));
  DAYMARK_TRY(query.runs, chosen_runs(machine));
  DAYMARK_TRY(const impact::Estimate answer, impact::estimate_cluster_limit(query));
  return print_answer(answer, options.svg, session);
}

void add_joined_options(CLI::App& command, ClusterLimitOptions& options) {
  command.add_option("--licences", options.query.joined.clusters,
                     "Number of clusters of the licensed size that train the model together");
  command.add_option("--link-gbit-per-s", options.query.link_gbit_per_s,
                     "Bandwidth from each cluster to the next, in Gbit/s");
  command.add_option("--link-delay-ms", options.query.link_delay_ms,
                     "One-way latency between clusters, in ms");
  command.add_option("--steps-apart", options.query.joined.steps_apart,
                     "Number of training steps between two exchanges among the clusters");
  command.add_option("--overlap", options.query.joined.overlap,
                     "Fraction of those steps that can overlap with an exchange, from 0 to 1");
  command
      .add_option("--tokens", options.query.step_tokens, "Tokens per training step, such as 16M")
      ->transform(large_number());
}

}  // namespace

void define_simulate_step(CLI::App& command, Session& session) {
  auto options = std::make_shared<TrainingOptions>();
  add_machine_options(command, options->machine);
  add_training_options(command, *options);
  command.footer(
      "Example: daymark simulate step --system hgx-h100 --gpus 512 --model 70b --tokens 16M --tp "
      "8");
  session.on_run(command, [options, &session] { return print_step(*options, session); });
}

void define_simulate_serve(CLI::App& command, Session& session) {
  auto options = std::make_shared<ModelServerOptions>();
  throughput::ServeWork& work = options->work;
  add_machine_options(command, options->machine);
  command.add_option("--tp", options->layout.tensor,
                     "Tensor-parallel size (default: the fastest size that fits in memory)");
  command.add_option("--ep", options->layout.expert, "Expert-parallel size (default: all GPUs)");
  command.add_option("--requests", work.requests, "Concurrent requests per GPU");
  add_with_default(command, "--context", work.context, "Tokens per request in the KV cache");
  command.add_option("--prompt", work.prompt, "Tokens per prompt");
  command.add_option("--prompt-tokens", work.prompt_tokens,
                     "Prompt tokens that one GPU processes at a time");
  add_with_default(command, "--format", options->format,
                   "Format of the weights: bf16, fp8 or int8");
  command.add_option("--drafted", work.drafted, "Speculative tokens drafted per pass");
  command.add_option("--accepted", work.accepted, "Fraction of drafted tokens that are accepted");
  command.add_option("--overlap", work.overlap,
                     "Fraction of overlap between communication and computation, from 0 to 1");
  command.add_option("--memory-share", work.memory_share, "Fraction of memory bandwidth reached");
  command.add_option("--compute-share", work.compute_share, "Fraction of peak compute reached");
  command.footer(
      "Example: daymark simulate serve --system cm384 --gpus 160 --model deepseek-v3 --format int8 "
      "--requests 96");
  session.on_run(command, [options, &session] { return print_serving(*options, session); });
}

void define_simulate_link_limit(CLI::App& command, Session& session) {
  auto options = std::make_shared<LinkLimitOptions>();
  add_machine_options(command, options->job.machine);
  add_training_options(command, options->job);
  command.add_option("--scale-up-gb-per-s", options->limit.scale_up_gb_per_s,
                     "Limit on what a GPU can send within its server or supernode, in GB/s");
  command.add_option("--scale-out-gb-per-s", options->limit.scale_out_gb_per_s,
                     "Limit on what a GPU can send to other servers or supernodes, in GB/s");
  add_svg_option(command, options->svg, "a chart of the limit's cost");
  command.footer(
      "Example: daymark simulate link-limit --system hgx-h100 --gpus 512 --model 70b --tp 8 "
      "--scale-up-gb-per-s 200");
  session.on_run(command, [options, &session] { return answer_link_limit(*options, session); });
}

void define_simulate_cluster_limit(CLI::App& command, Session& session) {
  auto options = std::make_shared<ClusterLimitOptions>();
  add_required(command, "--gpu-model", options->query.chip_name,
               "GPU model, such as H100, H20 or 910C");
  add_required(command, "--licensed", options->query.licensed,
               "Number of GPUs allowed in one cluster");
  add_model_options(command, options->machine);
  add_required(command, "--training-tokens", options->query.training_tokens,
               "Total tokens in the training run, such as 15T")
      ->transform(large_number());
  command.add_option(
      "--mfu", options->query.mfu,
      "Fraction of peak performance that the whole run reaches (default: from published runs)");
  command.add_option("--format", options->format, "Number format: bf16, fp8 or int8");
  command.add_option("--deadline-days", options->query.days,
                     "Deadline in days; also prints the smallest cluster that meets it");
  add_catalog_option(command, options->machine.catalog);
  add_joined_options(command, *options);
  add_svg_option(command, options->svg, "a chart of the limit's cost");
  command.footer(
      "Example: daymark simulate cluster-limit --gpu-model h100-sxm --licensed 8192 --model 405b "
      "--training-tokens 15.6T --licences 2 --link-gbit-per-s 100");
  session.on_run(command, [options, &session] { return answer_cluster_limit(*options, session); });
}

}  // namespace daymark::cli
