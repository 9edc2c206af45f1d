// Verdicts as JSON and as text.
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/usage/workload/classify.h"

namespace daymark::workload {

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
