// Max-min fair flows: how links share their capacity among what passes them.
//
// Rates grow together until a link is full; its flows keep their rate, the others grow on. So no
// flow can gain without one that has no more losing.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

namespace daymark::fabric {

/// A flow may be spread over many links: `share` of its rate passes this one.
struct LinkShare {
  std::uint32_t link = 0;  ///< place in the list of capacities
  double share = 1;        ///< above 0
};

/// `count` flows of one kind, whose ways are alike.
struct Flow {
  double count = 1;
  double bytes = 0;                 ///< that each of them carries
  std::vector<LinkShare> way = {};  ///< of each; a flow without a way ends at once
};

/// The rate of each flow in GB/s, in the order of `flows`; infinite without a way. Capacities are
/// finite, and 0 for a link that is out of order.
///
/// Flows and links that a symmetry of the network exchanges may stand as one: then `capacities` has
/// the sum of the links, and `share` the sum of the shares.
[[nodiscard]] std::vector<double> fair_rates(std::span<const double> capacities_gb_per_s,
                                             std::span<const Flow> flows);

/// Until all bytes have arrived, where rates are shared anew whenever flows end. Infinite if a link
/// without capacity is needed.
[[nodiscard]] double transfer_time_s(std::span<const double> capacities_gb_per_s,
                                     std::span<const Flow> flows);

}  // namespace daymark::fabric
