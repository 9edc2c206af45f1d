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
Outcome<void> check_without_total(gate::JobRequest request,
                                  std::span<const gate::LocalGovernor> chips,
                                  const Failure& failure) {
  if (chips.empty()) return std::unexpected(failure);
  request.chips = most_chips;
  const Outcome<void> asked = gate::ask_chips(request, chips);
  return is_about_size(asked) ? std::unexpected(failure) : asked;
}

Outcome<void> check_during_outage(const gate::JobRequest& request,
                                  std::span<const gate::LocalGovernor> chips, const Failure& why,
                                  const OutageTracker& outage) {
  std::deque<governor::Client> clients;
  std::vector<governor::Client*> asked;
  asked.reserve(chips.size());
  for (const gate::LocalGovernor& chip : chips)
    asked.push_back(&clients.emplace_back(agent::socket_transport(chip.socket, seconds(1))));
  const Outcome<void> tolerated = outage.tolerate(why, asked);
  if (!tolerated) return check_without_total(request, chips, tolerated.error());
  return chips.empty() ? Outcome<void>{} : gate::ask_chips(request, chips);
}

}  // namespace

Outcome<void> check_against_quota(const gate::JobRequest& request,
                                  std::span<const gate::LocalGovernor> chips,
                                  const QuotaClient& service, const OutageTracker* outage) {
  Outcome<ClusterUsage> sum = service.sum(request.job);
  if (!sum && outage != nullptr) return check_during_outage(request, chips, sum.error(), *outage);
  if (!sum) return check_without_total(request, chips, sum.error());
  if (outage != nullptr) outage->end();
  if (request.is_queued) sum->others = 0;
  const std::uint64_t together = std::uint64_t{sum->others} + request.chips;
  const std::string counted = fmt::format("{} + {}", sum->others, request.chips);
  if (chips.empty()) {
    const bool allowed = cluster::check_sum(together, sum->bound).has_value();
    if (allowed) return {};
    return refuse(errc::pod_sum, request.job, fmt::format("{} > {}", counted, sum->bound.chips));
  }
  gate::JobRequest all = request;
  all.chips = static_cast<std::uint32_t>(std::min<std::uint64_t>(together, most_chips));
  const Outcome<void> asked = gate::ask_chips(all, chips);
  const bool by_others = is_about_size(asked) && sum->others > 0;
  return by_others ? refuse(errc::pod_sum, request.job, counted) : asked;
}

}  // namespace daymark::cluster
