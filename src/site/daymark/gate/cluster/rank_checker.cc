#include "daymark/gate/cluster/rank_checker.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/log.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {

namespace {

/// The limit is cached, because hundreds of ranks can arrive at once.
constexpr Millis bound_life = seconds(5);
constexpr Millis silence_life = seconds(10);
constexpr Millis repeat_every = minutes(1);

bool is_younger(const std::optional<TickMillis>& when, Millis age, TickMillis now) {
  return when && now - *when < age;
}

/// Kubernetes and container engines give each host's part of a job its own name. The size of a
/// communicator that spans those parts is therefore not the size of any one of them.
bool is_part(const std::string& job) {
  return job.starts_with("pod:") || job.starts_with("container:");
}

}  // namespace

ClusterLimit RankChecker::bound() {
  if (is_younger(asked_at_, bound_life, clock_.tick())) return bound_;
  const Outcome<ChipSurvey> found = survey(chips_);
  if (found) {
    bound_ = found->bound;
    licensed_ = found->licensed;
  }
  asked_at_ = clock_.tick();
  return bound_;
}

Outcome<void> RankChecker::judge(const std::string& job, const HostRanks& ranks) {
  const ClusterLimit allowed = bound();
  const std::uint32_t together = std::max(ranks.here, ranks.largest);
  if (!allowed.observed && !cluster::check_sum(together, allowed)) {
    return refuse(errc::pod_sum, job, fmt::format("{} > {}", together, allowed.chips));
  }
  if (pods_ == nullptr) return {};
  if (!is_younger(silent_at_, silence_life, clock_.tick())) {
    const HostRanks counted{ranks.here, is_part(job) ? ranks.here : ranks.largest};
    Outcome<void> done = pods_->count({job, host_, counted, allowed});
    if (done && !chips_.empty() && ranks.here > 0) {
      (void)pods_->back({job, host_, ranks.here, licensed_});
    }
    if (done || is_pod_verdict(done.error().error.code)) {
      if (outage_) outage_->end();
      return done;
    }
    silent_at_ = clock_.tick();
    write_log(LogLevel::warning, "pods", describe(done.error()));
    if (outage_) tolerated_ = outage_->tolerate(done.error(), chips_);
  }
  const bool is_new = !jobs_.contains(job) && ranks != HostRanks{};
  return is_new && !allowed.observed ? tolerated_ : Outcome<void>{};
}

Outcome<void> RankChecker::take(const std::string& job, HostRanks ranks) {
  DAYMARK_CHECK(judge(job, ranks));
  if (ranks == HostRanks{}) {
    jobs_.erase(job);
  } else {
    jobs_[job] = ranks;
  }
  return {};
}

void RankChecker::repeat() {
  if (clock_.tick() - said_at_ < repeat_every) return;
  said_at_ = clock_.tick();
  for (const auto& [job, ranks] : jobs_)
    (void)judge(job, ranks);
}

}  // namespace daymark::cluster
