// How a supernode is cabled: nodes with switches of their own, joined by planes of further
// switches.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/catalog/catalog.h"

namespace daymark::fabric {

/// Counts and rates as parts.csv has them. Each first-level (L1) switch of a node leads to a plane
/// of its own, by one lane to each second-level (L2) switch there. Rates are one way, in GB/s.
struct Wiring {
  std::uint32_t nodes = 0;
  std::uint32_t chips_per_node = 0;
  std::uint32_t cpus_per_node = 0;
  std::uint32_t lanes_per_chip = 0;
  std::uint32_t planes = 0;  ///< and L1 switches of a node
  std::uint32_t l2_per_plane = 0;
  double lane_gb_per_s = 0;
  double cpu_gb_per_s = 0;  ///< of one CPU

  [[nodiscard]] std::uint32_t l1_switches() const { return nodes * planes; }

  [[nodiscard]] std::uint32_t l2_switches() const { return planes * l2_per_plane; }

  /// Lanes from accelerators to L1 switches.
  [[nodiscard]] std::uint32_t chip_lanes() const { return nodes * chips_per_node * lanes_per_chip; }

  /// Lanes from L1 to L2 switches.
  [[nodiscard]] std::uint32_t uplinks() const { return nodes * l2_switches(); }

  /// What the accelerators of a node can send at once.
  [[nodiscard]] double node_chips_gb_per_s() const {
    return chips_per_node * lanes_per_chip * lane_gb_per_s;
  }

  /// What a node can send to the others.
  [[nodiscard]] double node_uplinks_gb_per_s() const { return l2_switches() * lane_gb_per_s; }

  /// All that a node can send over what its uplinks take: above 1, CPUs and accelerators together
  /// can fill them.
  [[nodiscard]] double oversubscription() const {
    return (node_chips_gb_per_s() + cpus_per_node * cpu_gb_per_s) / node_uplinks_gb_per_s();
  }
};

/// Nothing where the catalogue doesn't say how the system is cabled. Errors: errc::fabric_unknown,
/// if it says only a part of it, or parts that don't fit each other.
[[nodiscard]] Outcome<std::optional<Wiring>> wiring_of(const catalog::Catalog& catalog,
                                                       std::string_view system);

}  // namespace daymark::fabric
