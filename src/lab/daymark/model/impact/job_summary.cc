#include "daymark/model/impact/job_summary.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/catalog/names.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/model/impact/number_format.h"

namespace daymark::impact {

std::string model_words(const throughput::Model& model) {
  if (model.id != "own") return model.name;
  return fmt::format("a model with {} parameters", rounded_words(model.parameters));
}

std::string chips_words(double count, const catalog::Chip& chip) {
  return count_words(count, catalog::full_name(chip) + " GPU");
}

std::string job_words(const throughput::Training& training) {
  return model_words(training.model) + " on " + chips_words(training.fabric.chips, training.chip);
}

std::string step_summary(const throughput::StepReport& report,
                         const std::vector<catalog::TrainingRun>& runs) {
  const auto [least, most] = std::minmax({report.step.closed_form_s(), report.step.time_s()});
  const std::string from = rounded_words(least);
  const std::string to = rounded_words(most);
  const std::string out =
      fmt::format("A training step of {} tokens for {} takes an estimated {} seconds",
                  rounded_words(report.work.tokens), job_words(report.training),
                  from == to ? to : from + " to " + to);
  const auto run = std::ranges::find(runs, report.training.model.id, &catalog::TrainingRun::id);
  if (run == runs.end()) return out + ".";
  const double chips = report.training.fabric.chips;
  const double seconds = run->chip_hours * 3600 / chips * report.work.tokens / run->tokens;
  return fmt::format(
      "{}; at the average pace of the published {} run, it would take {} seconds on {}.", out,
      run->name, rounded_words(seconds), chips_words(chips, run->chip));
}

std::string serving_summary(const throughput::ServeReport& report) {
  return fmt::format(
      "Serving {} with {} weights generates an estimated {} tokens per second per GPU. Each GPU "
      "handles {} of {} tokens each, with {} between output tokens.",
      job_words(report.system), throughput::name_of(report.work.format),
      rounded_words(report.serving.decode.tokens_per_s),
      count_words(report.work.requests, "concurrent request"), number_words(report.work.context),
      time_words(report.serving.token_s));
}

}  // namespace daymark::impact
