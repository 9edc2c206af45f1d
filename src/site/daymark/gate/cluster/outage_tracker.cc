#include "daymark/gate/cluster/outage_tracker.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/cluster/errors.h"
#include "daymark/order/charter.h"

namespace daymark::cluster {

namespace {

struct OutageClock {
  UnixMillis now;
  Millis notice = days(3);
};

OutageClock clock_of(std::span<governor::Client* const> chips, UnixMillis host_time) {
  OutageClock out{host_time};
  for (governor::Client* const chip : chips) {
    const auto status = chip->status();
    if (!status) break;
    const auto encoded = chip->charter();
    if (!encoded) continue;
    const Result<order::Charter> charter = order::parse_charter(*encoded);
    if (!charter) continue;
    if (status->status.clock.fresh) out.now = status->status.clock.earliest;
    out.notice = charter->bounds.notice;
    break;
  }
  return out;
}

}  // namespace

bool is_quota_decision(Errc code) {
  constexpr std::array verdicts{errc::pod_sum,        errc::pod_ranks, errc::pod_wish,
                                errc::pod_other_size, errc::pod_full,  errc::pod_quota};
  return std::ranges::find(verdicts, code) != verdicts.end();
}

void OutageTracker::record(const std::string& line) const {
  std::ofstream(file_ + ".log", std::ios::app)
      << log_line(clock_->now(), LogLevel::warning, "pods", line) << std::flush;
}

Outcome<void> OutageTracker::tolerate(const Failure& why,
                                      std::span<governor::Client* const> chips) const {
  const OutageClock clock = clock_of(chips, clock_->now());
  const Result<UnixMillis> since = from_rfc3339(read_text(file_, 64).value_or(""));
  if (!since || *since > clock.now + hours(1)) {
    // If the disk is full too, the outage is counted from the next job.
    (void)write_text(file_, to_rfc3339(clock.now));
    record("this host now decides using only its own GPUs: " + describe(why));
    return {};
  }
  if (clock.now - *since < clock.notice) return {};
  const std::string cause =
      why.error.code == errc::pod_silent ? "" : ", because of " + describe(why);
  return refuse(errc::pod_silent, why.subject, "since " + to_rfc3339(*since) + cause);
}

void OutageTracker::end() const {
  std::error_code none;
  if (std::filesystem::remove(file_, none)) record("the cluster quota service is responding again");
}

}  // namespace daymark::cluster
