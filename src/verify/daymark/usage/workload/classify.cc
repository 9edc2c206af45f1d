#include "daymark/usage/workload/classify.h"

#include <fstream>
#include <map>

#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/recording_file.h"
#include "daymark/usage/workload/chip_record_internal.h"

namespace daymark::workload {

namespace {

struct ChipState {
  WindowMeter meter;
  internal::ChipRecord record;
  Millis last;
};

Result<std::vector<Verdict>> classify_all(usage::TelemetryReader& reader, const Model& model) {
  Classifier classifier(model);
  while (true) {
    DAYMARK_TRY(const auto sample, reader.next());
    if (!sample) break;
    DAYMARK_CHECK(classifier.add(*sample));
  }
  DAYMARK_TRY(std::vector<Verdict> out, std::move(classifier).finish());
  for (Verdict& verdict : out)
    verdict.name = reader.name(verdict.gpu);
  return out;
}

}  // namespace

struct Classifier::State {
  const Model& model;
  std::map<unsigned, ChipState> chips = {};  // NOLINT(readability-redundant-member-init)
};

Classifier::Classifier(const Model& model) : state_(std::make_unique<State>(model)) {}

Classifier::~Classifier() = default;
Classifier::Classifier(Classifier&&) noexcept = default;
Classifier& Classifier::operator=(Classifier&&) noexcept = default;

Result<void> Classifier::add(const usage::Sample& sample) {
  ChipState& chip = state_->chips[sample.gpu];
  if (sample.at < chip.last) return fail(errc::telemetry_order, field::telemetry_time);
  chip.last = sample.at;
  if (const auto window = chip.meter.add(sample)) chip.record.add(*window, state_->model);
  return ok();
}

Result<std::vector<Verdict>> Classifier::finish() && {
  std::vector<Verdict> out;
  for (auto& [gpu, chip] : state_->chips) {
    if (const auto window = chip.meter.finish()) chip.record.add(*window, state_->model);
    out.push_back(chip.record.verdict(state_->model));
    out.back().gpu = gpu;
  }
  if (out.empty()) return fail(errc::telemetry_empty);
  return out;
}

Result<std::vector<Verdict>> classify_stream(std::istream& input, const Model& model) {
  auto opened = usage::TelemetryReader::open(input, {});
  if (!opened) return std::unexpected(opened.error().error);
  return classify_all(*opened, model);
}

Outcome<std::vector<Verdict>> classify_file(const std::string& path, const Model& model) {
  DAYMARK_TRY(Classification result, classify_recording(path, model, {}));
  return std::move(result.verdicts);
}

Outcome<Classification> classify_recording(const std::string& path, const Model& model,
                                           const usage::TelemetryOptions& options) {
  std::ifstream input;
  DAYMARK_TRY(auto reader, usage::open_recording(path, options, input));
  DAYMARK_TRY(std::vector<Verdict> verdicts, about(classify_all(reader, model), path));
  return Classification{std::move(verdicts), reader.summary()};
}

}  // namespace daymark::workload
