#include "daymark/usage/workload/model.h"

#include <algorithm>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/usage/errors.h"

namespace daymark::workload {

namespace {

using nlohmann::json;
using nlohmann::ordered_json;

constexpr std::array<const char*, workload_count> names{"training", "inference", "other", "idle",
                                                        "undecided"};
constexpr std::size_t runs_most = 10'000;
constexpr const char* memory_name = "memory_to_busy";
constexpr const char* tensor_name = "tensor_to_busy";

std::unexpected<Error> malformed() {
  return fail(errc::workload_model);
}

Result<double> number_within(const json& object, const char* name, double lowest, double highest) {
  DAYMARK_TRY(const json* const value, required_field(object, name));
  if (!value->is_number()) return malformed();
  const double out = value->get<double>();
  return out >= lowest && out <= highest ? Result<double>(out) : malformed();
}

/// The field is null if the feature was not recorded.
Result<std::optional<double>> figure_of(const json& run, const char* name) {
  DAYMARK_TRY(const json* const value, required_field(run, name));
  if (value->is_null()) return std::nullopt;
  DAYMARK_TRY(const double out, number_within(run, name, 0, 1));
  return out;
}

Result<Workload> workload_of(const json& run) {
  DAYMARK_TRY(const std::string name, required_text_field(run, "class"));
  const std::optional<Workload> out = workload_named(name);
  return out ? Result<Workload>(*out) : malformed();
}

Result<KnownRun> run_of(const json& run) {
  KnownRun out;
  DAYMARK_TRY(out.name, required_text_field(run, "run"));
  DAYMARK_TRY(out.workload, workload_of(run));
  DAYMARK_TRY(out.what, required_text_field(run, "workload"));
  DAYMARK_TRY(out.chip, required_text_field(run, "chip"));
  DAYMARK_TRY(out.source, required_text_field(run, "source"));
  DAYMARK_TRY(out.figures.memory, figure_of(run, memory_name));
  DAYMARK_TRY(out.figures.tensor, figure_of(run, tensor_name));
  return out;
}

Result<UnseenRun> unseen_of(const json& run) {
  UnseenRun out;
  DAYMARK_TRY(out.name, required_text_field(run, "run"));
  DAYMARK_TRY(out.workload, workload_of(run));
  DAYMARK_TRY(const double windows, number_within(run, "windows", 0, 1e9));
  out.windows = static_cast<std::uint64_t>(windows);
  DAYMARK_TRY(const json* const answers, required_field(run, "answers"));
  for (std::size_t i = 0; i < names.size(); ++i) {
    DAYMARK_TRY(out.answers.at(i), number_within(*answers, names.at(i), 0, 1));
  }
  return out;
}

template <class Run>
Result<void> read_runs(const json& model, const char* name, Result<Run> (*read)(const json&),
                       std::vector<Run>& out) {
  DAYMARK_TRY(const json* const runs, required_field(model, name));
  if (!runs->is_array() || runs->size() > runs_most) return malformed();
  for (const json& run : *runs) {
    DAYMARK_TRY(Run one, read(run));
    out.push_back(std::move(one));
  }
  return ok();
}

Result<Model> model_of(const json& model) {
  Model out;
  DAYMARK_TRY(out.date, required_text_field(model, "date"));
  DAYMARK_TRY(out.variety.spread, number_within(model, "spread", 0.001, 1));
  DAYMARK_TRY(out.variety.unseen, number_within(model, "unseen_weight", 0.001, 100));
  DAYMARK_TRY(out.least, number_within(model, "least_probability", 0.34, 1));
  DAYMARK_CHECK(read_runs(model, "runs", run_of, out.runs));
  DAYMARK_CHECK(read_runs(model, "unseen_runs", unseen_of, out.unseen));
  return out;
}

ordered_json row_of(const KnownRun& run) {
  return {{"run", run.name},
          {"class", name_of(run.workload)},
          {"workload", run.what},
          {"chip", run.chip},
          {"source", run.source},
          {memory_name, value_or_null(run.figures.memory)},
          {tensor_name, value_or_null(run.figures.tensor)}};
}

ordered_json row_of(const UnseenRun& run) {
  ordered_json answers;
  for (std::size_t i = 0; i < names.size(); ++i)
    answers[std::string(names.at(i))] = run.answers.at(i);
  return {{"run", run.name},
          {"class", name_of(run.workload)},
          {"windows", run.windows},
          {"answers", std::move(answers)}};
}

template <class Run>
ordered_json list_of(const std::vector<Run>& runs) {
  ordered_json out = ordered_json::array();
  for (const Run& run : runs)
    out.push_back(row_of(run));
  return out;
}

}  // namespace

std::string_view name_of(Workload workload) {
  return names.at(static_cast<std::size_t>(workload));
}

std::optional<Workload> workload_named(std::string_view name) {
  const auto* const found =
      std::ranges::find(names, name, [](const char* one) { return std::string_view(one); });
  if (found == names.end()) return std::nullopt;
  return Workload{static_cast<std::size_t>(found - names.begin())};
}

Result<Model> parse_model(std::string_view json_text) {
  const Result<json> read = parse_json(json_text);
  if (!read) return malformed();
  Result<Model> out = model_of(*read);
  // A missing field gives the same error as a value out of range.
  return out ? std::move(out) : malformed();
}

Outcome<Model> load_model(const std::string& path) {
  DAYMARK_TRY(const std::string text, read_text(path));
  return about(parse_model(text), path);
}

std::string to_json(const Model& model) {
  const ordered_json out{{"date", model.date},
                         {"spread", model.variety.spread},
                         {"unseen_weight", model.variety.unseen},
                         {"least_probability", model.least},
                         {"runs", list_of(model.runs)},
                         {"unseen_runs", list_of(model.unseen)}};
  return print_json(out, 1) + "\n";
}

}  // namespace daymark::workload
