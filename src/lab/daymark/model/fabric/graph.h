// A fabric as a graph, with every link and the route between any two GPUs.
//
// Within Daymark, only tests use this header. It keeps its name and stays in the library because it
// is part of the released API.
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

/// The kind of link. Each cable is two links, one per direction.
enum class Layer : std::uint8_t {
  chip_to_switch,  ///< To an L1 switch, if there are two levels.
  l1_to_l2,
  l2_to_l1,
  switch_to_chip,
  chip_to_scale_out,  ///< Each GPU has its own scale-out port (a rail).
  scale_out_to_chip,
};

inline constexpr std::size_t layer_count = 6;

/// Links are numbered from 0 and are not stored, so even a SuperCluster fits in memory. If the
/// catalogue does not describe a system's cabling, each domain has one switch. Scale-out switches
/// are assumed to be non-blocking and are not in the graph.
class Graph {
 public:
  /// Errors: those of fabric_of and wiring_of.
  [[nodiscard]] static Outcome<Graph> of(const catalog::Catalog& catalog, std::string_view system,
                                         std::uint32_t chips);

  [[nodiscard]] const Fabric& fabric() const { return fabric_; }

  [[nodiscard]] std::uint32_t links(Layer layer) const { return links_[index(layer)]; }

  /// The rate of one link in a layer. A link can represent several parallel lanes.
  [[nodiscard]] double gb_per_s(Layer layer) const { return gb_per_s_[index(layer)]; }

  /// Returns the rates of all links, indexed by link number.
  [[nodiscard]] std::vector<double> capacities_gb_per_s() const;

  /// Returns the route between two GPUs, which are numbered from 0, domain by domain. Traffic is
  /// spread evenly over planes, switches and lanes. Between domains it uses the scale-out ports of
  /// the two GPUs. The route from a GPU to itself is empty.
  [[nodiscard]] std::vector<LinkShare> way(std::uint32_t from, std::uint32_t to) const;

 private:
  Graph(Fabric fabric, const std::optional<Wiring>& wiring);

  static std::size_t index(Layer layer) { return static_cast<std::size_t>(layer); }

  void add_chip_links(std::vector<LinkShare>& way, Layer layer, std::uint32_t chip) const;
  void add_node_links(std::vector<LinkShare>& way, Layer layer, std::uint32_t chip) const;
  [[nodiscard]] std::uint32_t node_of(std::uint32_t chip) const;

  Fabric fabric_;
  std::uint32_t planes_ = 1;
  std::uint32_t l2_per_plane_ = 0;    ///< 0 if there is only one level of switches.
  std::uint32_t chips_per_node_ = 1;  ///< Used if there are two levels.
  std::array<std::uint32_t, layer_count> links_{};
  std::array<std::uint32_t, layer_count> first_{};
  std::array<double, layer_count> gb_per_s_{};
};

}  // namespace daymark::fabric
