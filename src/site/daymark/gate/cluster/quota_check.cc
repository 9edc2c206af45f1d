#include "daymark/gate/cluster/quota_check.h"

#include <algorithm>
#include <deque>
#include <limits>

#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/cluster/errors.h"
#include "daymark/governor/errors.h"

namespace daymark::cluster {

namespace {

constexpr std::uint32_t most_chips = std::numeric_limits<std::uint32_t>::max();

bool is_about_size(const Outcome<void>& asked) {
  return !asked && asked.error().error.code == errc::gov_cluster;
}

/// GPUs in observe-only mode accept any size, so they don't need the quota service.
Outcome<void> ask_without_sum(gate::JobRequest question, std::span<const gate::LocalGovernor> chips,
                              const Failure& silence) {
  if (chips.empty()) return std::unexpected(silence);
  question.chips = most_chips;
  const Outcome<void> asked = gate::ask_chips(question, chips);
  return is_about_size(asked) ? std::unexpected(silence) : asked;
}

Outcome<void> ask_in_outage(const gate::JobRequest& question,
                            std::span<const gate::LocalGovernor> chips, const Failure& why,
                            const OutageTracker& outage) {
  std::deque<governor::Client> clients;
  std::vector<governor::Client*> asked;
  asked.reserve(chips.size());
  for (const gate::LocalGovernor& chip : chips)
    asked.push_back(&clients.emplace_back(agent::socket_transport(chip.socket, seconds(1))));
  const Outcome<void> tolerated = outage.tolerate(why, asked);
  if (!tolerated) return ask_without_sum(question, chips, tolerated.error());
  return chips.empty() ? Outcome<void>{} : gate::ask_chips(question, chips);
}

}  // namespace

Outcome<void> ask_with_pods(const gate::JobRequest& question,
                            std::span<const gate::LocalGovernor> chips, const QuotaClient& pods,
                            const OutageTracker* outage) {
  Outcome<ClusterUsage> sum = pods.sum(question.job);
  if (!sum && outage != nullptr) return ask_in_outage(question, chips, sum.error(), *outage);
  if (!sum) return ask_without_sum(question, chips, sum.error());
  if (outage != nullptr) outage->end();
  if (question.is_queued) sum->others = 0;
  const std::uint64_t together = std::uint64_t{sum->others} + question.chips;
  const std::string counted = fmt::format("{} + {}", sum->others, question.chips);
  if (chips.empty()) {
    const bool allowed = cluster::check_sum(together, sum->bound).has_value();
    if (allowed) return {};
    return refuse(errc::pod_sum, question.job, fmt::format("{} > {}", counted, sum->bound.chips));
  }
  gate::JobRequest all = question;
  all.chips = static_cast<std::uint32_t>(std::min<std::uint64_t>(together, most_chips));
  const Outcome<void> asked = gate::ask_chips(all, chips);
  const bool by_others = is_about_size(asked) && sum->others > 0;
  return by_others ? refuse(errc::pod_sum, question.job, counted) : asked;
}

}  // namespace daymark::cluster
