#include "twin_step.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "answer_printer.h"
#include "data_files.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/catalog/names.h"
#include "daymark/impact/words.h"
#include "daymark/throughput/step_print.h"
#include "daymark/workbook/table_file.h"

namespace daymark::cli {

namespace {

struct ModelServerOptions {
  MachineOptions machine;
  throughput::Layout layout{.tensor = 0, .expert = 0};
  throughput::ServeWork work;
  std::string format = "fp8";
};

std::string step_summary(const throughput::StepReport& report,
                         const std::vector<catalog::TrainingRun>& runs) {
  const auto [least, most] = std::minmax({report.step.closed_form_s(), report.step.time_s()});
  const std::string from = impact::rounded_words(least);
  const std::string to = impact::rounded_words(most);
  const std::string out =
      fmt::format("A training step of {} tokens for {} takes an estimated {} seconds",
                  impact::rounded_words(report.work.tokens), job_words(report.training),
                  from == to ? to : from + " to " + to);
  const auto run = std::ranges::find(runs, report.training.model.id, &catalog::TrainingRun::id);
  if (run == runs.end()) return out + ".";
  const double chips = report.training.fabric.chips;
  const double seconds = run->chip_hours * 3600 / chips * report.work.tokens / run->tokens;
  return fmt::format(
      "{}; at the average pace of the published {} run, it would take {} seconds on {}.", out,
      run->name, impact::rounded_words(seconds), chips_words(chips, run->chip));
}

Outcome<Exit> print_step(const TrainingOptions& options, const Session& session) {
  throughput::StepReport report;
  DAYMARK_TRY(report.training, chosen_machine(options.machine));
  DAYMARK_TRY(report.work, chosen_work(options));
  DAYMARK_TRY(report.step, throughput::best_step(report.training, options.layout, report.work));
  DAYMARK_TRY(const auto runs, chosen_runs(options.machine));
  print_summarized(step_summary(report, runs),
                   nlohmann::ordered_json::parse(throughput::to_json(report)),
                   throughput::to_text(report), session);
  return Exit::success;
}

Outcome<Exit> print_serving(const ModelServerOptions& options, const Session& session) {
  throughput::ServeReport report;
  report.work = options.work;
  DAYMARK_TRY(report.work.format, throughput::format_named(options.format));
  DAYMARK_TRY(report.system, chosen_machine(options.machine));
  DAYMARK_TRY(report.serving, throughput::best_serving(report.system, options.layout, report.work));
  const std::string summary = fmt::format(
      "Serving {} with {} weights generates an estimated {} tokens a second per chip, with {} of "
      "{} tokens each per chip and {} between the tokens of an answer.",
      job_words(report.system), options.format,
      impact::rounded_words(report.serving.decode.tokens_per_s),
      impact::count_words(report.work.requests, "concurrent request"),
      impact::number_words(report.work.context), impact::time_words(report.serving.token_s));
  print_summarized(summary, nlohmann::ordered_json::parse(throughput::to_json(report)),
                   throughput::to_text(report), session);
  return Exit::success;
}

void add_step(CLI::App& family, Session& session) {
  auto options = std::make_shared<TrainingOptions>();
  CLI::App* command =
      family.add_subcommand("step", "How long a training step takes, and what of it is waiting");
  add_machine_options(*command, options->machine);
  add_training_options(*command, *options);
  command->footer(
      "Example: daymark twin step --system hgx-h100 --chips 512 --model 70b --tokens 16M --tp 8");
  session.on_run(*command, [options, &session] { return print_step(*options, session); });
}

void add_model_server(CLI::App& family, Session& session) {
  auto options = std::make_shared<ModelServerOptions>();
  CLI::App* command =
      family.add_subcommand("serve", "How many tokens a second a model server gives");
  throughput::ServeWork& work = options->work;
  add_machine_options(*command, options->machine);
  command->add_option(
      "--tp", options->layout.tensor,
      "Accelerators that share each matrix (default: the fastest number that fits)");
  command->add_option("--ep", options->layout.expert, "That share the experts (default: all)");
  command->add_option("--requests", work.requests, "Answered at once, for each accelerator");
  command->add_option("--context", work.context, "Tokens of each request in the cache")
      ->capture_default_str();
  command->add_option("--prompt", work.prompt, "Tokens of a prompt");
  command->add_option("--prompt-tokens", work.prompt_tokens,
                      "Of prompts that an accelerator reads at once");
  command->add_option("--format", options->format, "Of weights: bf16, fp8 or int8")
      ->capture_default_str();
  command->add_option("--drafted", work.drafted, "Tokens guessed ahead in each pass");
  command->add_option("--accepted", work.accepted, "Share of them that are right");
  command->add_option("--overlap", work.overlap,
                      "Share of communication hidden behind arithmetic, or the other way round");
  command->add_option("--memory-share", work.memory_share, "Of the memory's rate that is reached");
  command->add_option("--compute-share", work.compute_share, "Of the peak that is reached");
  command->footer(
      "Example: daymark twin serve --system cm384 --chips 160 --model deepseek-v3 --format int8 "
      "--requests 96");
  session.on_run(*command, [options, &session] { return print_serving(*options, session); });
}

}  // namespace

CLI::Validator large_number() {
  const std::map<std::string, double> units{{"k", 1e3}, {"m", 1e6}, {"b", 1e9}, {"t", 1e12}};
  return CLI::AsNumberWithUnit(units, CLI::AsNumberWithUnit::CASE_INSENSITIVE, "NUMBER[k|M|B|T]");
}

void add_model_options(CLI::App& command, MachineOptions& options) {
  options.models = data_path("workload/models.csv");
  command.add_option("--model", options.model, "70b, 405b, deepseek-v3 or another of --models");
  command.add_option("--models", options.models,
                     "Table of models, such as data/workload/models.csv");
  command.add_option("--parameters", options.parameters, "Of a dense model of one's own")
      ->transform(large_number());
}

void add_machine_options(CLI::App& command, MachineOptions& options) {
  options.catalog = data_path("catalog");
  command
      .add_option("--system", options.system, "A system or its chip, such as cm384, nvl72 or H100")
      ->required();
  command.add_option("--chips", options.chips, "Accelerators that take part")->required();
  add_model_options(command, options);
  command.add_option("--layers", options.layers, "Of a model of one's own");
  command.add_option("--hidden", options.hidden, "Width of a layer of a model of one's own");
  command.add_option("--catalog", options.catalog, "Folder with chips, systems and parts");
}

void add_training_options(CLI::App& command, TrainingOptions& options) {
  throughput::StepWork& work = options.work;
  work.tokens = 16e6;
  command.add_option("--tokens", work.tokens, "A step, such as 16M")->transform(large_number());
  command.add_option("--sequence", work.sequence, "Tokens of a sequence");
  command.add_option("--tp", options.layout.tensor, "Accelerators that share each matrix");
  command.add_option("--pp", options.layout.pipeline, "Stages of the pipeline");
  command.add_option("--dp", options.layout.data, "Copies of the model");
  command.add_option("--ep", options.layout.expert, "Accelerators that share the experts");
  command.add_option("--interleave", options.layout.interleave, "Parts of the model a stage holds");
  command.add_option("--mfu", work.mfu, "Share of the peak that arithmetic reaches");
  command.add_option("--overlap", work.overlap,
                     "Share of gradients' and experts' exchange hidden behind arithmetic");
  command.add_option("--activation-bytes", work.activation_bytes,
                     "Kept of a token in a layer, for each value of its width");
  command.add_flag("--recompute", work.recomputes, "Compute layers again instead of keeping them");
  command.add_option("--format", options.format, "bf16, fp8 or int8");
  command.add_option("--algorithm", options.algorithm, "Of tensor groups: ring, in-switch …");
}

Outcome<throughput::Model> chosen_model(const MachineOptions& options) {
  if (options.model.empty())
    return throughput::dense_model(options.parameters, options.layers, options.hidden);
  if (options.parameters != 0 || options.layers != 0 || options.hidden != 0)
    return refuse(errc::usage_wrong, "--model", "or --parameters, --layers and --hidden");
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

Outcome<std::vector<catalog::TrainingRun>> chosen_runs(const MachineOptions& options) {
  std::error_code error;
  const bool has_runs = std::filesystem::exists(options.catalog + "/training_runs.csv", error);
  return catalog::load_training_runs(has_runs ? options.catalog : data_path("catalog"));
}

std::string model_words(const throughput::Model& model) {
  if (model.id != "own") return model.name;
  return fmt::format("a model with {} parameters", impact::rounded_words(model.parameters));
}

std::string chips_words(double count, const catalog::Chip& chip) {
  return impact::count_words(count, catalog::full_name(chip) + " chip");
}

std::string job_words(const throughput::Training& training) {
  return model_words(training.model) + " on " + chips_words(training.fabric.chips, training.chip);
}

void add_twin_step(CLI::App& family, Session& session) {
  add_step(family, session);
  add_model_server(family, session);
}

}  // namespace daymark::cli
