#include "daymark/model/fabric/flows.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <limits>
#include <queue>
#include <utility>

namespace daymark::fabric {

namespace {

constexpr double forever = std::numeric_limits<double>::infinity();
constexpr double bytes_per_gb = 1e9;
/// A remainder below this fraction of a flow's bytes is a rounding error.
constexpr double negligible = 1e-12;

/// The load that one kind of flow puts on a link, which is `weight` times the rate of one flow.
struct Load {
  std::uint32_t flow = 0;
  double weight = 0;
};

/// Shares links among flows, for any subset of the flows.
class FairSharing {
 public:
  FairSharing(std::span<const double> capacities, std::span<const Flow> flows)
      : capacities_(capacities), flows_(flows), begins_(capacities.size() + 1) {
    for (const Flow& flow : flows) {
      for (const LinkShare& at : flow.way)
        ++begins_[at.link + 1];
    }
    for (std::size_t link = 0; link < capacities.size(); ++link)
      begins_[link + 1] += begins_[link];
    loads_.resize(begins_.back());
    std::vector<std::size_t> next(begins_);
    for (std::uint32_t flow = 0; flow < flows.size(); ++flow) {
      for (const LinkShare& at : flows[flow].way)
        loads_[next[at.link]++] = {flow, flows[flow].count * at.share};
    }
  }

  /// Returns the rates of the flows that have bytes left, and 0 for the others.
  std::vector<double> rates(std::span<const double> bytes_left) {
    rates_.assign(flows_.size(), 0);
    rising_.assign(flows_.size(), false);
    links_.assign(capacities_.size(), {});
    for (std::uint32_t flow = 0; flow < flows_.size(); ++flow)
      if (bytes_left[flow] > 0) start(flow);
    for (std::uint32_t link = 0; link < links_.size(); ++link)
      if (links_[link].rising > 0) full_.emplace(level(link), link);
    while (!full_.empty())
      fill_next();
    return rates_;
  }

 private:
  struct Link {
    std::uint32_t rising = 0;  ///< Flows whose rates are still rising.
    double weight = 0;         ///< The total weight of those flows.
    double taken = 0;          ///< GB/s used by flows whose rates are fixed.
  };

  void start(std::uint32_t flow) {
    rising_[flow] = true;
    if (flows_[flow].way.empty()) rates_[flow] = forever;
    for (const LinkShare& at : flows_[flow].way) {
      ++links_[at.link].rising;
      links_[at.link].weight += flows_[flow].count * at.share;
    }
  }

  /// The flow rate at which a link becomes full. It never falls when other links fill up first.
  [[nodiscard]] double level(std::uint32_t link) const {
    const Link& at = links_[link];
    return (capacities_[link] - at.taken) / at.weight;
  }

  void fill_next() {
    const auto [expected, link] = full_.top();
    full_.pop();
    if (links_[link].rising == 0) return;
    const double now = level(link);
    if (now > expected) {
      full_.emplace(now, link);
      return;
    }
    const double rate = exact_level(link);
    for (const Load& load : loads_of(link))
      if (rising_[load.flow]) fix(load.flow, rate);
  }

  [[nodiscard]] std::span<const Load> loads_of(std::uint32_t link) const {
    return std::span(loads_).subspan(begins_[link], begins_[link + 1] - begins_[link]);
  }

  /// Like level(), but without the rounding errors of repeated subtraction.
  [[nodiscard]] double exact_level(std::uint32_t link) const {
    double free = capacities_[link];
    double weight = 0;
    for (const Load& load : loads_of(link)) {
      if (rising_[load.flow]) {
        weight += load.weight;
      } else {
        free -= rates_[load.flow] * load.weight;
      }
    }
    return std::max(free, 0.0) / weight;
  }

  void fix(std::uint32_t flow, double rate) {
    rising_[flow] = false;
    rates_[flow] = rate;
    for (const LinkShare& at : flows_[flow].way) {
      const double weight = flows_[flow].count * at.share;
      --links_[at.link].rising;
      links_[at.link].weight -= weight;
      links_[at.link].taken += weight * rate;
    }
  }

  /// The rate at which a link fills, and the link.
  using Filling = std::pair<double, std::uint32_t>;

  std::span<const double> capacities_;
  std::span<const Flow> flows_;
  std::vector<std::size_t> begins_;  ///< Where each link's entries start in `loads_`.
  std::vector<Load> loads_;
  std::vector<Link> links_;
  std::vector<double> rates_;
  std::vector<bool> rising_;
  std::priority_queue<Filling, std::vector<Filling>, std::greater<>> full_;
};

/// Returns the seconds until the next flow finishes: 0 if none is left, and infinity if all are
/// stalled.
double next_end_s(std::span<const double> bytes_left, std::span<const double> rates) {
  double out = forever;
  bool any = false;
  for (std::size_t flow = 0; flow < rates.size(); ++flow) {
    if (bytes_left[flow] <= 0) continue;
    any = true;
    out = std::min(out, bytes_left[flow] / (rates[flow] * bytes_per_gb));
  }
  return any ? out : 0;
}

}  // namespace

std::vector<double> fair_rates(std::span<const double> capacities_gb_per_s,
                               std::span<const Flow> flows) {
  return FairSharing(capacities_gb_per_s, flows).rates(std::vector<double>(flows.size(), 1));
}

double transfer_time_s(std::span<const double> capacities_gb_per_s, std::span<const Flow> flows) {
  FairSharing sharing(capacities_gb_per_s, flows);
  std::vector<double> left(flows.size());
  for (std::size_t flow = 0; flow < flows.size(); ++flow)
    left[flow] = flows[flow].way.empty() ? 0 : flows[flow].bytes;
  double out = 0;
  while (true) {
    const std::vector<double> rates = sharing.rates(left);
    const double seconds = next_end_s(left, rates);
    if (seconds == 0 || seconds == forever) return out + seconds;
    out += seconds;
    for (std::size_t flow = 0; flow < flows.size(); ++flow) {
      left[flow] -= rates[flow] * bytes_per_gb * seconds;
      if (left[flow] <= flows[flow].bytes * negligible) left[flow] = 0;
    }
  }
}

}  // namespace daymark::fabric
