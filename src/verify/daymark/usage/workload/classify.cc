#include "daymark/usage/workload/classify.h"

#include <fstream>
#include <map>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/workload/chip_record_internal.h"

namespace daymark::workload {

namespace {

struct ChipState {
  WindowMeter meter;
  internal::ChipRecord record;
  Millis last;
};

Result<void> classify_all(usage::TelemetryReader& reader, Classifier& classifier) {
  while (true) {
    DAYMARK_TRY(const auto sample, reader.next());
    if (!sample) return ok();
    DAYMARK_CHECK(classifier.add(*sample));
  }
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
  Classifier classifier(model);
  DAYMARK_TRY(auto reader, usage::TelemetryReader::open(input));
  DAYMARK_CHECK(classify_all(reader, classifier));
  return std::move(classifier).finish();
}

Outcome<std::vector<Verdict>> classify_file(const std::string& path, const Model& model) {
  std::ifstream input(path, std::ios::binary);
  if (!input) return refuse(errc::file_not_opened, path);
  Classifier classifier(model);
  DAYMARK_TRY(auto reader, about(usage::TelemetryReader::open(input), path));
  if (const auto taken = classify_all(reader, classifier); !taken)
    return std::unexpected(Failure(taken.error(), path, fmt::format("line {}", reader.line())));
  return about(std::move(classifier).finish(), path);
}

}  // namespace daymark::workload
