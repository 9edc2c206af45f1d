// The cabling of a supernode: nodes with their own switches, connected by planes of second-level
// switches.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/catalog/catalog.h"

namespace daymark::fabric {

/// Counts and rates from parts.csv. Each first-level (L1) switch of a node belongs to a different
/// plane, and has one lane to each second-level (L2) switch of that plane. Rates are in GB/s, one
/// way.
struct Wiring {
  std::uint32_t nodes = 0;
  std::uint32_t chips_per_node = 0;
  std::uint32_t cpus_per_node = 0;
  std::uint32_t lanes_per_chip = 0;
  std::uint32_t planes = 0;  ///< Also the number of L1 switches per node.
  std::uint32_t l2_per_plane = 0;
  double lane_gb_per_s = 0;
  double cpu_gb_per_s = 0;  ///< Per CPU.

  [[nodiscard]] std::uint32_t l1_switches() const { return nodes * planes; }

  [[nodiscard]] std::uint32_t l2_switches() const { return planes * l2_per_plane; }

  /// The number of lanes from GPUs to L1 switches.
  [[nodiscard]] std::uint32_t chip_lanes() const { return nodes * chips_per_node * lanes_per_chip; }

  /// The number of lanes from L1 to L2 switches.
  [[nodiscard]] std::uint32_t uplinks() const { return nodes * l2_switches(); }

  /// The combined send rate of a node's GPUs.
  [[nodiscard]] double node_chips_gb_per_s() const {
    return chips_per_node * lanes_per_chip * lane_gb_per_s;
  }

  /// The combined rate of a node's uplinks.
  [[nodiscard]] double node_uplinks_gb_per_s() const { return l2_switches() * lane_gb_per_s; }

  /// A node's total send rate divided by the rate of its uplinks. Above 1, its CPUs and GPUs
  /// together can saturate the uplinks.
  [[nodiscard]] double oversubscription() const {
    return (node_chips_gb_per_s() + cpus_per_node * cpu_gb_per_s) / node_uplinks_gb_per_s();
  }
};

/// Returns nothing if the catalogue does not describe the system's cabling. Errors:
/// errc::fabric_unknown if the description is incomplete or inconsistent.
[[nodiscard]] Outcome<std::optional<Wiring>> wiring_of(const catalog::Catalog& catalog,
                                                       std::string_view system);

}  // namespace daymark::fabric
