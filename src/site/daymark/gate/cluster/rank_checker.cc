#include "daymark/gate/cluster/rank_checker.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/log.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {

namespace {

/// The limit is cached, because hundreds of ranks can arrive at once.
constexpr Millis limit_cache_time = seconds(5);
constexpr Millis retry_delay = seconds(10);
constexpr Millis repeat_every = minutes(1);

bool is_recent(const std::optional<TickMillis>& when, Millis age, TickMillis now) {
  return when && now - *when < age;
}

/// Kubernetes and container engines give each host's part of a job its own name. The size of a
/// communicator that spans those parts is therefore not the size of any one of them.
bool is_part_of_job(const std::string& job) {
  return job.starts_with("pod:") || job.starts_with("container:");
}

}  // namespace

ClusterLimit RankChecker::current_limit() {
  if (is_recent(queried_at_, limit_cache_time, clock_.tick())) return limit_;
  const Outcome<ChipSurvey> found = survey(chips_);
  if (found) {
    limit_ = found->bound;
    licensed_ = found->licensed;
  }
  queried_at_ = clock_.tick();
  return limit_;
}

Outcome<void> RankChecker::check(const std::string& job, const HostRanks& ranks) {
  const ClusterLimit allowed = current_limit();
  const std::uint32_t together = std::max(ranks.here, ranks.largest);
  if (!allowed.observed && !cluster::check_sum(together, allowed)) {
    return refuse(errc::pod_sum, job, fmt::format("{} > {}", together, allowed.chips));
  }
  if (service_ == nullptr) return {};
  if (!is_recent(failed_at_, retry_delay, clock_.tick())) {
    const HostRanks counted{ranks.here, is_part_of_job(job) ? ranks.here : ranks.largest};
    Outcome<void> done = service_->count({job, host_, counted, allowed});
    if (done && !chips_.empty() && ranks.here > 0) {
      (void)service_->back({job, host_, ranks.here, licensed_});
    }
    if (done || is_quota_decision(done.error().error.code)) {
      if (outage_) outage_->end();
      return done;
    }
    failed_at_ = clock_.tick();
    write_log(LogLevel::warning, "pods", describe(done.error()));
    if (outage_) tolerated_ = outage_->tolerate(done.error(), chips_);
  }
  const bool is_new = !jobs_.contains(job) && ranks != HostRanks{};
  return is_new && !allowed.observed ? tolerated_ : Outcome<void>{};
}

Outcome<void> RankChecker::take(const std::string& job, HostRanks ranks) {
  DAYMARK_CHECK(check(job, ranks));
  if (ranks == HostRanks{}) {
    jobs_.erase(job);
  } else {
    jobs_[job] = ranks;
  }
  return {};
}

void RankChecker::repeat() {
  if (clock_.tick() - resent_at_ < repeat_every) return;
  resent_at_ = clock_.tick();
  for (const auto& [job, ranks] : jobs_)
    (void)check(job, ranks);
}

}  // namespace daymark::cluster
