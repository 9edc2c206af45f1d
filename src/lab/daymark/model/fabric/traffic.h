// Calculates the time of a traffic pattern in which all GPUs of a fabric take part.
//
//   const double s = fabric::step_time(net, fabric::Pattern::all_pairs, 1e6).total_s();
#pragma once

#include <cstdint>

#include "daymark/model/fabric/fabric.h"

namespace daymark::fabric {

/// Which GPU sends how much to which. `bytes` is the argument of step_time().
enum class Pattern : std::uint8_t {
  /// Each GPU sends `bytes` to the next, and the last to the first. To use all ports between
  /// domains, the bytes are split over as many rings as a domain has GPUs.
  ring_step,
  all_pairs,       ///< Each GPU sends `bytes` to every other GPU.
  within_domains,  ///< Each GPU sends `bytes` to every other GPU in its domain.
  /// Each GPU sends `bytes` to every other domain. If the last domain is not full, it still sends
  /// and receives as much as a full one.
  between_domains,
  dispatch,   ///< Each GPU splits `bytes` equally among all GPUs, and keeps its own part.
  in_switch,  ///< Each GPU sends `bytes` to its domain's switches, and receives as much.
};

struct StepTime {
  double transfer_s = 0;  ///< Time to transfer the bytes with max-min fair sharing.
  double latency_s = 0;   ///< The longest latency of a first byte.

  [[nodiscard]] double total_s() const { return transfer_s + latency_s; }
};

/// All flows of the step start together. The calculation takes microseconds for any number of GPUs,
/// because symmetric GPUs are treated as one. The time is infinite if the traffic needs a port that
/// the fabric lacks.
[[nodiscard]] StepTime step_time(const Fabric& fabric, Pattern pattern, double bytes);

}  // namespace daymark::fabric
