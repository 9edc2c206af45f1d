#include "daymark/audit/bmc/bmc_report.h"

#include <algorithm>

#include "daymark/base/json.h"
#include "daymark/base/phrase.h"
#include "daymark/base/text.h"

namespace daymark::bmc {

namespace phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/audit/bmc/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace phrase

namespace {

/// Prints each distinct problem once, with all GPUs or resources that have it.
std::string problem_lines(const BmcResult& result, Language language) {
  std::vector<Failure> distinct;
  for (const Failure& one : result.problems) {
    const auto same = std::ranges::find_if(distinct, [&](const Failure& other) {
      return other.error.code == one.error.code && other.detail == one.detail;
    });
    if (same == distinct.end()) {
      distinct.push_back(one);
    } else if (!one.subject.empty()) {
      same->subject += (same->subject.empty() ? "" : ", ") + one.subject;
    }
  }
  std::string out = fmt::format("  {} ({})\n", result.host, result.origin);
  for (const Failure& one : distinct)
    out += "    " + sanitise(describe(one, language)) + "\n";
  if (!result.is_earlier || result.is_unsaved) return out;
  return out + "    " + phrase::kept_earlier.format(language) + "\n";
}

nlohmann::ordered_json problems_json(const BmcResult& result, Language language) {
  auto out = nlohmann::ordered_json::array();
  for (const Failure& problem : result.problems) {
    out.push_back({{"code", static_cast<unsigned>(problem.error.code)},
                   {"name", entry_of(problem.error.code).name},
                   {"text", describe(problem, language)}});
  }
  return out;
}

}  // namespace

bool is_complete(std::span<const BmcResult> results) {
  return std::ranges::all_of(
      results, [](const BmcResult& one) { return one.problems.empty() && !one.is_earlier; });
}

std::string to_text(std::span<const BmcResult> results, Language language) {
  std::size_t answers = 0;
  std::size_t gpus = 0;
  std::size_t reports = 0;
  std::string example;
  std::string problems;
  for (const BmcResult& one : results) {
    if (!one.file.empty() && answers++ == 0) example = one.file;
    gpus += one.gpus;
    reports += one.reports;
    if (!is_complete({&one, 1})) problems += problem_lines(one, language);
  }
  const auto unsaved = std::ranges::count_if(results, &BmcResult::is_unsaved);
  const Phrase& totals = answers == 0 ? phrase::none_answered : phrase::totals;
  std::string out = unsaved > 0
                        ? phrase::unsaved_totals.format(language, unsaved, results.size(), answers)
                        : totals.format(language, answers, results.size(), reports, gpus);
  const auto earlier = std::ranges::count_if(results, &BmcResult::is_earlier);
  out += (earlier == 0 ? "" : phrase::earlier_total.format(language, earlier)) + "\n";
  if (!problems.empty()) out += "\n" + phrase::problems.format(language) + "\n" + problems + "\n";
  if (answers == 0 || unsaved > 0) return out;
  return out + phrase::next_step.format(language, sanitise(example)) + "\n";
}

std::string to_json(std::span<const BmcResult> results, Language language) {
  using nlohmann::ordered_json;
  ordered_json out{{"complete", is_complete(results)}, {"bmcs", ordered_json::array()}};
  for (const BmcResult& one : results) {
    out["bmcs"].push_back({{"host", one.host},
                           {"address", one.origin},
                           {"file", one.file.empty() ? ordered_json() : ordered_json(one.file)},
                           {"kept_earlier", one.is_earlier},
                           {"gpus", one.gpus},
                           {"reports", one.reports},
                           {"problems", problems_json(one, language)}});
  }
  return print_json(out, 2) + "\n";
}

}  // namespace daymark::bmc
