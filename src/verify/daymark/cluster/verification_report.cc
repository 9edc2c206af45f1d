#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/cluster/log_verifier.h"

namespace daymark::cluster {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t findings_shown = 20;

std::uint64_t signed_allocations(const Verification& verification) {
  return static_cast<std::uint64_t>(std::ranges::count_if(
      verification.pods,
      [](const VerifiedAllocation& allocation) { return allocation.signers > 0; }));
}

Json allocation_json(const VerifiedAllocation& allocation) {
  return {{"pod", to_hex(allocation.job.view())},
          {"job", allocation.name.empty() ? Json(nullptr) : Json(allocation.name)},
          {"chips", allocation.chips},
          {"signed_by", allocation.signers},
          {"opened", time_or_null(allocation.opened)},
          {"closed", time_or_null(allocation.closed)}};
}

Json finding_json(const Finding& finding, Language language) {
  return {{"entry", finding.entry},
          {"pod", to_hex(finding.job.view())},
          {"time", time_or_null(finding.time)},
          {"code", static_cast<unsigned>(finding.code)},
          {"name", entry_of(finding.code).name},
          {"text", sentence(finding.code, language)}};
}

}  // namespace

std::string to_json(const Verification& verification, Language language) {
  Json pods = Json::array();
  for (const VerifiedAllocation& allocation : verification.pods)
    pods.push_back(allocation_json(allocation));
  Json findings = Json::array();
  for (const Finding& finding : verification.findings)
    findings.push_back(finding_json(finding, language));
  const Json out{{"signer", to_hex(verification.signer.bytes)},
                 {"entries", verification.head.size.value},
                 {"root", to_hex(verification.head.root)},
                 {"level", "L1"},
                 {"most_chips", verification.most},
                 {"most_at", time_or_null(verification.most_at)},
                 {"open_chips", verification.open_chips},
                 {"noted", verification.noted},
                 {"unbounded", verification.unbounded},
                 {"findings", std::move(findings)},
                 {"pods", std::move(pods)}};
  return print_json(out, 2);
}

std::string to_text(const Verification& verification, Language language) {
  std::string out = fmt::format("allocations: {}; signed by licensed GPUs: {}\n",
                                verification.pods.size(), signed_allocations(verification));
  if (verification.most > 0) {
    out += fmt::format("at most {} GPUs were in use at once, at {}\n", verification.most,
                       to_rfc3339(verification.most_at));
  }
  if (verification.noted > 0) {
    out += fmt::format("allocations that exceeded a licence on GPUs in observe-only mode: {}\n",
                       verification.noted);
  }
  if (verification.unbounded > 0) {
    out += fmt::format(
        "allocations for which no host reported the licence limit: {}; give the limit with "
        "--cluster\n",
        verification.unbounded);
  }
  const std::size_t shown = std::min(findings_shown, verification.findings.size());
  for (const Finding& finding : std::span(verification.findings).first(shown)) {
    out += fmt::format("entry {}, {}: {}\n", finding.entry, to_rfc3339(finding.time),
                       sentence(finding.code, language));
  }
  if (shown < verification.findings.size()) {
    out +=
        fmt::format("and {} more; use --json to list them\n", verification.findings.size() - shown);
  }
  return out;
}

}  // namespace daymark::cluster
