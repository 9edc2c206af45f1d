#include "daymark/model/fabric/traffic.h"

#include <algorithm>
#include <vector>

#include "daymark/model/fabric/flows.h"

namespace daymark::fabric {

namespace {

constexpr double us_per_s = 1e6;

/// Domains of equal size. Their GPUs are symmetric, so each link here represents the ports of all
/// of them.
struct Group {
  double domains = 0;
  double size = 0;  ///< GPUs per domain.
  std::uint32_t up_send = 0;
  std::uint32_t up_receive = 0;
  std::uint32_t out_send = 0;
  std::uint32_t out_receive = 0;
};

/// Collects the flows of one step.
class Step {
 public:
  explicit Step(const Fabric& fabric) : fabric_(fabric) {
    const std::uint32_t rest = fabric.chips % fabric.domain;
    const std::uint32_t full = fabric.chips / fabric.domain;
    add_group(full, fabric.domain);
    if (rest > 0) add_group(1, rest);
  }

  void add_ring(double bytes) {
    // There is one ring per GPU of a domain. At each GPU, all rings but one stay in the domain.
    const double leave = fabric_.domains() == 1 ? 0 : 1;
    for (const Group& group : groups_) {
      const double part = (group.size - leave) / group.size;
      if (group.size > 1) add_within(group, group.domains * group.size, bytes * part);
    }
    if (leave == 0) return;
    const Group& full = groups_.front();
    const Group& last = groups_.back();
    const bool uneven = groups_.size() > 1;
    add_ring_hop(full, full, uneven ? full.domains - 1 : full.domains, bytes);
    if (!uneven) return;
    add_ring_hop(full, last, 1, bytes);
    add_ring_hop(last, full, 1, bytes);
  }

  void add_pairs_within(double bytes) {
    for (const Group& group : groups_)
      add_within(group, group.domains * group.size * (group.size - 1), bytes);
  }

  void add_pairs_between(double bytes) {
    for (const Group& from : groups_) {
      for (const Group& to : groups_)
        add_between(from, to, pairs(from, to) * from.size * to.size, bytes);
    }
  }

  /// Each domain sends the same amount to every other domain, using all of its GPUs.
  void add_domains(double bytes) {
    for (const Group& from : groups_) {
      for (const Group& to : groups_)
        add_between(from, to, pairs(from, to) * from.size, bytes * fabric_.domain / from.size);
    }
  }

  void add_switches(double bytes) {
    for (const Group& group : groups_)
      add_within(group, group.domains * group.size, bytes);
  }

  [[nodiscard]] StepTime time() const {
    return {transfer_time_s(links_, flows_), latency_us_ / us_per_s};
  }

 private:
  std::uint32_t add_link(double ports, const Port& port) {
    links_.push_back(ports * port.gb_per_s);
    return static_cast<std::uint32_t>(links_.size() - 1);
  }

  void add_group(double domains, double size) {
    const double ports = domains * size;
    const std::uint32_t up_send = add_link(ports, fabric_.scale_up);
    const std::uint32_t up_receive = add_link(ports, fabric_.scale_up);
    const std::uint32_t out_send = add_link(ports, fabric_.scale_out);
    const std::uint32_t out_receive = add_link(ports, fabric_.scale_out);
    groups_.push_back({domains, size, up_send, up_receive, out_send, out_receive});
  }

  void add_within(const Group& group, double count, double bytes) {
    add(count, bytes, {{group.up_send}, {group.up_receive}}, fabric_.scale_up);
  }

  void add_between(const Group& from, const Group& to, double count, double bytes) {
    add(count, bytes, {{from.out_send}, {to.out_receive}}, fabric_.scale_out);
  }

  /// Adds the flows from domains to their successors in a ring. These flows share no ports.
  void add_ring_hop(const Group& from, const Group& to, double count, double bytes) {
    const std::uint32_t send = add_link(count * from.size, fabric_.scale_out);
    const std::uint32_t receive = add_link(count * to.size, fabric_.scale_out);
    add(count, bytes, {{send}, {receive}}, fabric_.scale_out);
  }

  void add(double count, double bytes, std::vector<LinkShare> way, const Port& port) {
    if (count == 0) return;
    flows_.push_back({count, bytes, std::move(way)});
    latency_us_ = std::max(latency_us_, port.latency_us);
  }

  /// The number of ordered pairs of different domains.
  static double pairs(const Group& from, const Group& to) {
    return from.domains * (&from == &to ? to.domains - 1 : to.domains);
  }

  const Fabric& fabric_;
  std::vector<Group> groups_;
  std::vector<double> links_;
  std::vector<Flow> flows_;
  double latency_us_ = 0;
};

void add_all_pairs(Step& step, double bytes) {
  step.add_pairs_within(bytes);
  step.add_pairs_between(bytes);
}

}  // namespace

StepTime step_time(const Fabric& fabric, Pattern pattern, double bytes) {
  Step step(fabric);
  switch (pattern) {
    case Pattern::ring_step: step.add_ring(bytes); break;
    case Pattern::all_pairs: add_all_pairs(step, bytes); break;
    case Pattern::within_domains: step.add_pairs_within(bytes); break;
    case Pattern::between_domains: step.add_domains(bytes); break;
    case Pattern::dispatch: add_all_pairs(step, bytes / fabric.chips); break;
    case Pattern::in_switch: step.add_switches(bytes); break;
  }
  return step.time();
}

}  // namespace daymark::fabric
