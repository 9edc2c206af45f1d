// A fabric as a graph: every link of it, and the way from one accelerator to another.
//
//   DAYMARK_TRY(const fabric::Graph graph, fabric::Graph::of(catalog, "cm384", 384));
//   for (const fabric::LinkShare& at : graph.way(0, 383)) …
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/catalog/catalog.h"
#include "daymark/model/fabric/fabric.h"
#include "daymark/model/fabric/flows.h"
#include "daymark/model/fabric/wiring.h"

namespace daymark::fabric {

/// What a link leads from and to. Each cable is two links, one for either direction.
enum class Layer : std::uint8_t {
  chip_to_switch,  ///< to an L1 switch where there are two levels
  l1_to_l2,
  l2_to_l1,
  switch_to_chip,
  chip_to_scale_out,  ///< each accelerator has a port of its own: a rail
  scale_out_to_chip,
};

inline constexpr std::size_t layer_count = 6;

/// Links are numbers from 0 on; none is stored, so that a SuperCluster fits as well. Systems whose
/// cables the catalogue doesn't list have one switch in each domain. Scale-out switches are not in
/// the graph: they are taken to be wide enough for all ports.
class Graph {
 public:
  /// Errors: those of fabric_of and wiring_of.
  [[nodiscard]] static Outcome<Graph> of(const catalog::Catalog& catalog, std::string_view system,
                                         std::uint32_t chips);

  [[nodiscard]] const Fabric& fabric() const { return fabric_; }

  [[nodiscard]] std::uint32_t links(Layer layer) const { return links_[index(layer)]; }

  /// Of one link of a layer, which may stand for several lanes side by side.
  [[nodiscard]] double gb_per_s(Layer layer) const { return gb_per_s_[index(layer)]; }

  /// Of every link, by its number.
  [[nodiscard]] std::vector<double> capacities_gb_per_s() const;

  /// The links between two accelerators, which count from 0 on, domain by domain. Traffic is spread
  /// evenly over planes, switches and lanes; between domains it takes the scale-out ports of the
  /// two. Empty from one to itself.
  [[nodiscard]] std::vector<LinkShare> way(std::uint32_t from, std::uint32_t to) const;

 private:
  Graph(Fabric fabric, const std::optional<Wiring>& wiring);

  static std::size_t index(Layer layer) { return static_cast<std::size_t>(layer); }

  void add_chip_links(std::vector<LinkShare>& way, Layer layer, std::uint32_t chip) const;
  void add_node_links(std::vector<LinkShare>& way, Layer layer, std::uint32_t chip) const;
  [[nodiscard]] std::uint32_t node_of(std::uint32_t chip) const;

  Fabric fabric_;
  std::uint32_t planes_ = 1;
  std::uint32_t l2_per_plane_ = 0;    ///< 0: one level of switches
  std::uint32_t chips_per_node_ = 1;  ///< of a system with two levels
  std::array<std::uint32_t, layer_count> links_{};
  std::array<std::uint32_t, layer_count> first_{};
  std::array<double, layer_count> gb_per_s_{};
};

}  // namespace daymark::fabric
