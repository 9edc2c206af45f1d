// daymark usage classify and learn: classifies workloads and trains the classifier.
#include "daymark/usage/workload/classify.h"

#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "usage/telemetry_options.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/file.h"
#include "daymark/base/text_table.h"
#include "daymark/usage/workload/learn.h"

namespace daymark::cli {

namespace {

struct ClassifyOptions {
  std::string file;
  std::string model = data_path("workload/model.json");
  TelemetryArguments telemetry;
};

struct LearnOptions {
  std::string runs;
  std::string telemetry = ".";
  std::string out;
};

Outcome<Exit> classify(const ClassifyOptions& options, const Session& session) {
  DAYMARK_TRY(const workload::Model model, workload::load_model(options.model));
  DAYMARK_TRY(const usage::TelemetryOptions reading, options.telemetry.parse());
  DAYMARK_TRY(const auto result, workload::classify_recording(options.file, model, reading));
  session.print_text(session.json() ? workload::to_json(result) : "",
                     workload::to_text(result, model, session.language()));
  return Exit::success;
}

/// Shows how each run is classified when it is left out of training.
std::string cross_validation_table(const workload::Model& model) {
  TextTable table({{}, {}, {Align::right}});
  table.add_row({"run", "class", "windows", "predictions when left out of training"});
  for (const workload::UnseenRun& run : model.unseen) {
    std::vector<std::string> predictions;
    for (std::size_t i = 0; i < run.answers.size(); ++i) {
      const double share = run.answers.at(i);
      if (share <= 0) continue;
      predictions.push_back(
          fmt::format("{} {:.1f} %", name_of(workload::Workload{i}), share * 100));
    }
    table.add_row({run.name, std::string(name_of(run.workload)), std::to_string(run.windows),
                   fmt::to_string(fmt::join(predictions, " "))});
  }
  return table.str();
}

Outcome<Exit> learn(const LearnOptions& options, const Session& session) {
  DAYMARK_TRY(const auto runs, workload::read_runs(options.runs, options.telemetry));
  const std::string today = to_rfc3339(session.clock()->now()).substr(0, 10);
  const workload::Model model = workload::learn(runs, today);
  const std::string document = workload::to_json(model);
  if (!options.out.empty()) DAYMARK_CHECK(write_text(options.out, document));
  session.print_text(document, cross_validation_table(model));
  return Exit::success;
}

}  // namespace

void define_usage_classify(CLI::App& command, Session& session) {
  auto options = std::make_shared<ClassifyOptions>();
  add_required(command, "file", options->file,
               "Telemetry file, in any format that `daymark usage telemetry` reads");
  command
      .add_option("--classifier", options->model,
                  "Model file from `daymark usage learn` (default: the model shipped with Daymark)")
      ->default_str("");
  options->telemetry.add_to(command);
  command.footer("Example: daymark usage classify data/telemetry/h100_nanogpt_baseline.csv");
  session.on_run(command, [options, &session] { return classify(*options, session); });
}

void define_usage_learn(CLI::App& command, Session& session) {
  auto options = std::make_shared<LearnOptions>();
  add_required(command, "runs", options->runs,
               "Table of runs, in the format of data/workload/runs.csv");
  add_with_default(command, "--telemetry-dir", options->telemetry,
                   "Directory that contains the telemetry files named in the table");
  command.add_option("--out", options->out, "Model file to write");
  command.footer(
      "Example: daymark usage learn runs.csv --telemetry-dir recordings --out model.json");
  session.on_run(command, [options, &session] { return learn(*options, session); });
}

}  // namespace daymark::cli
