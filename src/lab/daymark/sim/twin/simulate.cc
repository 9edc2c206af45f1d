#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>
#include <thread>

#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/site_simulation.h"

namespace daymark::twin {

namespace {

void add(const HonestOutcome& from, HonestOutcome& into) {
  into.chips += from.chips;
  into.hours += from.hours;
  into.worked_hours += from.worked_hours;
  into.broken_hours += from.broken_hours;
  into.refused_hours += from.refused_hours;
  into.suspended_hours += from.suspended_hours;
  into.lapsed += from.lapsed;
  into.failed += from.failed;
  into.suspended += from.suspended;
  for (std::size_t i = 0; i < sign_count; ++i)
    into.alarms[i] += from.alarms[i];
}

void add(std::span<const LoadPoint> from, std::vector<LoadPoint>& into) {
  if (into.empty()) into.resize(from.size());
  for (std::size_t i = 0; i < from.size(); ++i) {
    LoadPoint& point = into[i];
    point.at = from[i].at;
    point.working += from[i].working;
    point.requests += from[i].requests;
    point.leaves += from[i].leaves;
    point.handed += from[i].handed;
    point.sessions += from[i].sessions;
  }
}

/// The queue of sites that worker threads take from. Results are added in site order, so that
/// floating-point sums are the same on any number of threads.
class SiteQueue {
 public:
  SiteQueue(const TwinPlan& plan, const RunOptions& options)
      : plan_(plan), options_(options), outages_(draw_outages(plan)), next_(first()) {}

  void work() {
    for (std::uint64_t site = next_++; site < last() && !failed_; site = next_++) {
      Outcome<SiteOutcome> played = simulate_site(plan_, site, outages_, options_);
      const std::scoped_lock lock(mutex_);
      done_ += chips_of(plan_, site);
      if (!played) {
        failed_ = true;
        if (!failure_) failure_ = std::move(played).error();
        return;
      }
      waiting_.emplace(site, *std::move(played));
      add_in_order();
      if (options_.progress) options_.progress(done_);
    }
  }

  [[nodiscard]] Outcome<FleetOutcome> outcome() {
    if (failure_) return std::unexpected(*std::move(failure_));
    out_.plan = plan_;
    if (!plan_.only) return std::move(out_);
    const auto is_other = [this](const auto& one) { return one.chip != *plan_.only; };
    std::erase_if(out_.others, is_other);
    std::erase_if(out_.breaches, is_other);
    return std::move(out_);
  }

  [[nodiscard]] std::uint64_t count() const { return last() - first(); }

 private:
  [[nodiscard]] std::uint64_t first() const {
    return plan_.only ? *plan_.only / plan_.chips_a_hall : 0;
  }

  [[nodiscard]] std::uint64_t last() const { return plan_.only ? first() + 1 : site_count(plan_); }

  void add_in_order() {
    for (auto site = waiting_.begin(); site != waiting_.end() && site->first == first() + added_;
         site = waiting_.erase(site)) {
      SiteOutcome& from = site->second;
      add(from.honest, out_.honest);
      add(from.load, out_.load);
      std::ranges::move(from.others, std::back_inserter(out_.others));
      std::ranges::move(from.breaches, std::back_inserter(out_.breaches));
      out_.log_entries += from.log_entries;
      out_.governor_messages += from.governor_messages;
      ++added_;
    }
  }

  const TwinPlan& plan_;
  const RunOptions& options_;
  std::vector<OutageState> outages_;
  std::atomic<std::uint64_t> next_;
  std::atomic<bool> failed_ = false;
  std::mutex mutex_;
  std::optional<Failure> failure_;
  std::map<std::uint64_t, SiteOutcome> waiting_;
  std::uint64_t added_ = 0;
  std::uint64_t done_ = 0;
  FleetOutcome out_;
};

}  // namespace

Outcome<FleetOutcome> simulate(const TwinPlan& plan, const RunOptions& options) {
  DAYMARK_CHECK(check(plan));
  SiteQueue sites(plan, options);
  const unsigned cores = std::max(1U, std::thread::hardware_concurrency());
  const std::uint64_t wanted = options.threads == 0 ? cores : options.threads;
  {
    std::vector<std::jthread> others;
    for (std::uint64_t i = 1; i < std::min(wanted, sites.count()); ++i)
      others.emplace_back([&sites] { sites.work(); });
    sites.work();
  }
  return sites.outcome();
}

}  // namespace daymark::twin
