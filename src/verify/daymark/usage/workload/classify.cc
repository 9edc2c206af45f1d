#include "daymark/usage/workload/classify.h"

#include <cmath>
#include <fstream>
#include <map>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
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

namespace {

using nlohmann::ordered_json;

/// More digits would be noise.
double three_digits(double share) {
  return std::round(share * 1000) / 1000;
}

ordered_json json_of(const Verdict& verdict) {
  ordered_json share;
  for (std::size_t i = 0; i < verdict.share.size(); ++i)
    share[std::string(name_of(Workload{i}))] = three_digits(verdict.share.at(i));
  return {{"gpu", verdict.gpu},
          {"class", name_of(verdict.workload)},
          {"confidence", three_digits(verdict.confidence)},
          {"share", std::move(share)},
          {"grounds", verdict.grounds}};
}

}  // namespace

std::string to_json(const std::vector<Verdict>& verdicts) {
  ordered_json out = ordered_json::array();
  for (const Verdict& verdict : verdicts)
    out.push_back(json_of(verdict));
  return print_json(out, 2);
}

std::string to_text(const std::vector<Verdict>& verdicts, const Model& model) {
  TextTable table({{Align::right, 4}, {Align::left, 9}, {Align::right}});
  table.add_row({"gpu", "class", "confidence", "share of the time"});
  for (const Verdict& verdict : verdicts) {
    std::string shares;
    for (std::size_t i = 0; i < verdict.share.size(); ++i) {
      if (verdict.share.at(i) == 0) continue;
      shares += fmt::format("{}{} {:.0f} %", shares.empty() ? "" : ", ", name_of(Workload{i}),
                            verdict.share.at(i) * 100);
    }
    table.add_row({std::to_string(verdict.gpu), std::string(name_of(verdict.workload)),
                   fmt::format("{:.2f}", verdict.confidence), shares});
    if (!verdict.name.empty() && verdict.name != fmt::format("GPU {}", verdict.gpu))
      table.add_row({"", "this is " + verdict.name});
    for (const std::string& ground : verdict.grounds)
      table.add_row({"", ground});
  }
  return table.str() +
         fmt::format(
             "A class shows similarity to {} known runs, based on the host's self-reported "
             "telemetry. On its own it is not evidence of wrongdoing.\n",
             model.runs.size());
}

std::string to_json(const Classification& result) {
  const auto input = printed_json(daymark::to_json(result.input));
  ordered_json out = ordered_json::array();
  for (const Verdict& verdict : result.verdicts) {
    out.push_back(json_of(verdict));
    out.back()["name"] = verdict.name;
    out.back()["input"] = input;
  }
  return print_json(out, 2);
}

std::string to_text(const Classification& result, const Model& model, Language language) {
  std::string out = to_text(result.verdicts, model);
  if (result.input.may_be_incomplete())
    out += "Warning: a part of the recording may be missing from these results.\n";
  return out + daymark::to_text(result.input, language);
}

}  // namespace daymark::workload
