// How long a fabric takes for traffic in which all of its accelerators take part.
//
//   const double s = fabric::step_time(net, fabric::Pattern::all_pairs, 1e6).total_s();
#pragma once

#include <cstdint>

#include "daymark/model/fabric/fabric.h"

namespace daymark::fabric {

/// Who sends how much to whom; `bytes` is the argument of step_time.
enum class Pattern : std::uint8_t {
  /// Each accelerator sends `bytes` to the next one, the last to the first. Domains are joined by
  /// as many rings as they have accelerators, each with its part of the bytes: all ports take part.
  ring_step,
  all_pairs,       ///< each sends `bytes` to each other one
  within_domains,  ///< each sends `bytes` to each other one of its domain
  /// Each sends `bytes` into each other domain. A last domain with fewer accelerators sends and
  /// receives as much as a full one.
  between_domains,
  dispatch,   ///< each sends `bytes` in equal parts to all, and keeps its own part
  in_switch,  ///< each sends `bytes` to the switches of its domain, and receives as much
};

struct StepTime {
  double transfer_s = 0;  ///< of the bytes, by max-min fair flows
  double latency_s = 0;   ///< the longest that a first byte travels

  [[nodiscard]] double total_s() const { return transfer_s + latency_s; }
};

/// One step, all of whose flows start together. Takes microseconds for any number of accelerators,
/// for those in like places share one calculation. Infinite where traffic needs a port that the
/// fabric lacks.
[[nodiscard]] StepTime step_time(const Fabric& fabric, Pattern pattern, double bytes);

}  // namespace daymark::fabric
