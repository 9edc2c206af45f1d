#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/cluster/log_verifier.h"

namespace daymark::cluster {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t findings_shown = 20;

Json moment(UnixMillis time) {
  return time.value == 0 ? Json(nullptr) : Json(to_rfc3339(time));
}

std::uint64_t signed_pods(const Verification& judgement) {
  return static_cast<std::uint64_t>(std::ranges::count_if(
      judgement.pods, [](const VerifiedAllocation& pod) { return pod.signers > 0; }));
}

Json pod_json(const VerifiedAllocation& pod) {
  return {{"pod", to_hex(pod.job.view())},
          {"job", pod.name.empty() ? Json(nullptr) : Json(pod.name)},
          {"chips", pod.chips},
          {"signed_by", pod.signers},
          {"opened", moment(pod.opened)},
          {"closed", moment(pod.closed)}};
}

Json finding_json(const Finding& finding, Language language) {
  return {{"entry", finding.entry},
          {"pod", to_hex(finding.job.view())},
          {"time", moment(finding.time)},
          {"code", static_cast<unsigned>(finding.code)},
          {"name", entry_of(finding.code).name},
          {"text", sentence(finding.code, language)}};
}

}  // namespace

std::string to_json(const Verification& judgement, Language language) {
  Json pods = Json::array();
  for (const VerifiedAllocation& pod : judgement.pods)
    pods.push_back(pod_json(pod));
  Json findings = Json::array();
  for (const Finding& finding : judgement.findings)
    findings.push_back(finding_json(finding, language));
  const Json out{{"signer", to_hex(judgement.signer.bytes)},
                 {"entries", judgement.head.size.value},
                 {"root", to_hex(judgement.head.root)},
                 {"level", "L1"},
                 {"most_chips", judgement.most},
                 {"most_at", moment(judgement.most_at)},
                 {"open_chips", judgement.open_chips},
                 {"noted", judgement.noted},
                 {"unbounded", judgement.unbounded},
                 {"findings", std::move(findings)},
                 {"pods", std::move(pods)}};
  return out.dump(2, ' ', false, Json::error_handler_t::replace);
}

std::string to_text(const Verification& judgement, Language language) {
  std::string out = fmt::format("allocations: {}; signed by licensed GPUs: {}\n",
                                judgement.pods.size(), signed_pods(judgement));
  if (judgement.most > 0) {
    out += fmt::format("at most {} GPUs were in use at once, at {}\n", judgement.most,
                       to_rfc3339(judgement.most_at));
  }
  if (judgement.noted > 0) {
    out += fmt::format("allocations that exceeded a licence on GPUs in observe-only mode: {}\n",
                       judgement.noted);
  }
  if (judgement.unbounded > 0) {
    out += fmt::format(
        "allocations for which no host reported the licence limit: {}; give the limit with "
        "--cluster\n",
        judgement.unbounded);
  }
  const std::size_t shown = std::min(findings_shown, judgement.findings.size());
  for (const Finding& finding : std::span(judgement.findings).first(shown)) {
    out += fmt::format("entry {}, {}: {}\n", finding.entry, to_rfc3339(finding.time),
                       sentence(finding.code, language));
  }
  if (shown < judgement.findings.size()) {
    out += fmt::format("and {} more; use --json to list them\n", judgement.findings.size() - shown);
  }
  return out;
}

}  // namespace daymark::cluster
