// Shares the capacity of links among flows with max-min fairness.
//
// All rates rise together until a link is full. The flows on that link keep their rate, and the
// others continue to rise. In the result, no flow can gain except at the expense of an equal or
// slower flow.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

namespace daymark::fabric {

/// A flow can be spread over many links. The fraction `share` of its rate uses this link.
struct LinkShare {
  std::uint32_t link = 0;  ///< Index into the list of capacities.
  double share = 1;        ///< Must be positive.
};

/// `count` identical flows with equivalent routes.
struct Flow {
  double count = 1;
  double bytes = 0;                 ///< Per flow.
  std::vector<LinkShare> way = {};  ///< The route. A flow with an empty route finishes at once.
};

/// Returns the rate of each flow in GB/s, in the order of `flows`. A flow with an empty route has
/// an infinite rate. Capacities must be finite; a broken link has capacity 0.
///
/// Symmetric flows and links can be merged. In that case, pass the sum of the links' capacities and
/// the sum of the shares.
[[nodiscard]] std::vector<double> fair_rates(std::span<const double> capacities_gb_per_s,
                                             std::span<const Flow> flows);

/// Returns the time until all bytes have arrived. The rates are recalculated whenever a flow
/// finishes. The time is infinite if a flow needs a link that has no capacity.
[[nodiscard]] double transfer_time_s(std::span<const double> capacities_gb_per_s,
                                     std::span<const Flow> flows);

}  // namespace daymark::fabric
