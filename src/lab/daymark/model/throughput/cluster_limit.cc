#include "daymark/model/throughput/cluster_limit.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "daymark/base/errors.h"
#include "daymark/model/throughput/range_internal.h"

namespace daymark::throughput {

namespace {

constexpr double seconds_of_day = 86'400;
constexpr double bits_of_byte = 8;

Outcome<void> check_joined(const JoinedClusters& joined) {
  constexpr std::uint32_t clusters_most = 100;
  if (joined.clusters < 1 || joined.clusters > clusters_most)
    return refuse(errc::usage_wrong, "--licences", "--licences must be between 1 and 100.");
  if (joined.clusters > 1 && !(joined.link_bit_per_s > 0)) {
    return refuse(errc::usage_wrong, "--link-gbit-per-s",
                  "--link-gbit-per-s must be greater than 0 when --licences is more than 1.");
  }
  if (joined.steps_apart == 0)
    return refuse(errc::usage_wrong, "--steps-apart", "--steps-apart must be at least 1.");
  if (!is_between(joined.overlap, 0, 1))
    return refuse(errc::usage_wrong, "--overlap", "--overlap must be between 0 and 1.");
  return {};
}

/// Simulates a ring of clusters. Each one computes, and then passes pieces of the model to its
/// neighbour.
class ClusterRing {
 public:
  ClusterRing(const JoinedClusters& joined, double work_s)
      : joined_(joined), work_s_(work_s), ready_at_(joined.clusters, 0) {}

  /// Returns the time after this many exchanges.
  double time_s(int exchanges) {
    for (int i = 0; i < exchanges; ++i)
      run_once();
    return *std::ranges::max_element(ready_at_);
  }

 private:
  void run_once() {
    const double piece_s =
        joined_.exchanged_bytes / joined_.clusters * bits_of_byte / joined_.link_bit_per_s;
    // The overlapped part of the exchange runs during the end of the computation.
    std::vector<double> at(ready_at_);
    for (double& one : at)
      one += work_s_ * (1 - joined_.overlap);
    for (std::uint32_t round = 0; round < 2 * (joined_.clusters - 1); ++round) {
      std::vector<double> next(at.size());
      for (std::size_t to = 0; to < at.size(); ++to) {
        const double sent = at[(to + at.size() - 1) % at.size()] + piece_s;
        // A cluster's link becomes free when its own piece has been sent.
        next[to] = std::max(sent + joined_.link_delay_s, at[to] + piece_s);
      }
      at = std::move(next);
    }
    for (std::size_t i = 0; i < at.size(); ++i)
      ready_at_[i] = std::max(at[i], ready_at_[i] + work_s_);
  }

  const JoinedClusters& joined_;
  const double work_s_;
  std::vector<double> ready_at_;
};

}  // namespace

double days_of(const ClusterJob& job, double chips) {
  return job.operations / (chips * job.operations_per_s * job.mfu) / seconds_of_day;
}

double chips_for(const ClusterJob& job, double days) {
  return std::ceil(days_of(job, 1) / days);
}

Outcome<JoinedTime> joined_time(const ClusterJob& job, double chips, const JoinedClusters& joined) {
  DAYMARK_CHECK(check_joined(joined));
  const double k = joined.clusters;
  const double steps = job.operations / job.operations_per_step;
  const double exchanges = steps / joined.steps_apart;
  const double work_s = days_of(job, k * chips) * seconds_of_day / exchanges;
  JoinedTime out;
  if (joined.clusters > 1) {
    out.exchange_s =
        2 * (k - 1) *
        (joined.exchanged_bytes / k * bits_of_byte / joined.link_bit_per_s + joined.link_delay_s);
  }
  const double seen_s = std::max(0.0, out.exchange_s - joined.overlap * work_s);
  out.days = exchanges * (work_s + seen_s) / seconds_of_day;
  constexpr int simulated = 50;
  out.simulated_days =
      ClusterRing(joined, work_s).time_s(simulated) * exchanges / simulated / seconds_of_day;
  out.worth_chips = days_of(job, 1) / out.days;
  return out;
}

}  // namespace daymark::throughput
