#include "daymark/model/fabric/graph.h"

#include <cmath>
#include <map>
#include <string>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/model/fabric/errors.h"

namespace daymark::fabric {
namespace {

const std::string tables = DAYMARK_SOURCE_DIR "/data/catalog/";

const catalog::Catalog& catalogue() {
  static const catalog::Catalog catalog = catalog::load_catalog(tables).value();
  return catalog;
}

TEST(Wiring, IsThatOfCloudMatrix384) {
  const std::optional<Wiring> wiring = wiring_of(catalogue(), "cm384").value();
  ASSERT_TRUE(wiring);
  EXPECT_EQ(wiring->nodes, 48U);
  EXPECT_EQ(wiring->planes, 7U);
  EXPECT_EQ(wiring->l1_switches(), 336U);
  EXPECT_EQ(wiring->l2_switches(), 112U);
  EXPECT_EQ(wiring->chip_lanes(), 5376U);
  EXPECT_EQ(wiring->uplinks(), 5376U);
  EXPECT_EQ(wiring->node_chips_gb_per_s(), 3136);
  EXPECT_EQ(wiring->node_uplinks_gb_per_s(), 3136);
  EXPECT_NEAR(wiring->oversubscription(), 1.20, 0.005);
}

TEST(Wiring, IsUnknownOfServers) {
  EXPECT_FALSE(wiring_of(catalogue(), "hgx-h100").value());
}

TEST(Wiring, RefusesPartsThatDontFit) {
  const std::map<std::string, std::string> faults{
      {"cm384,l1_uplinks,16", "cm384,l1_uplinks,15"},
      {"cm384,l2_ports,48", "cm384,l2_ports,47"},
      {"cm384,sub_planes,7", "cm384,sub_planes,8"},
      {"cm384,lanes_per_chip,14", "cm384,lanes_per_chip,15"},
      {"cm384,nodes,48", "cm384,nodes,1e9"},
      {"cm384,chips_per_node,8", "cm384,chips_per_node,7"},
      {"cm384,cpus_per_node,4", "cm384,seats_per_node,4"}};
  for (const auto& [good, bad] : faults) {
    catalog::CatalogText text{read_text(tables + "chips.csv").value(),
                              read_text(tables + "systems.csv").value(),
                              read_text(tables + "parts.csv").value()};
    const std::size_t at = text.parts.find(good);
    ASSERT_NE(at, std::string::npos) << good;
    text.parts.replace(at, good.size(), bad);
    const auto wiring = wiring_of(catalog::Catalog::parse(text).value(), "cm384");
    ASSERT_FALSE(wiring) << bad;
    EXPECT_EQ(wiring.error().error.code, errc::fabric_unknown) << bad;
  }
}

TEST(Graph, HasEveryLinkOfTheSupernode) {
  const Graph graph = Graph::of(catalogue(), "cm384", 384).value();
  EXPECT_EQ(graph.links(Layer::chip_to_switch), 5376U / 2) << "two lanes side by side, one a die";
  EXPECT_EQ(graph.gb_per_s(Layer::chip_to_switch), 56);
  EXPECT_EQ(graph.links(Layer::l1_to_l2), 5376U);
  EXPECT_EQ(graph.gb_per_s(Layer::l1_to_l2), 28);
  EXPECT_EQ(graph.links(Layer::l2_to_l1), 5376U);
  EXPECT_EQ(graph.links(Layer::chip_to_scale_out), 0U);
  double both_ways = 0;
  for (const double gb_per_s : graph.capacities_gb_per_s())
    both_ways += gb_per_s;
  EXPECT_EQ(both_ways, 4 * 5376 * 28);
}

/// Of a way, what passes each layer, by the layers' places.
std::vector<double> shares_by_layer(const Graph& graph, std::uint32_t from, std::uint32_t to) {
  std::vector<double> out(layer_count);
  for (const LinkShare& at : graph.way(from, to)) {
    std::uint32_t end = 0;
    std::size_t layer = 0;
    while (at.link >= (end += graph.links(static_cast<Layer>(layer))))
      ++layer;
    out.at(layer) += at.share;
  }
  for (double& share : out)
    share = std::round(share * 1e9) / 1e9;
  return out;
}

TEST(Graph, FindsTheWay) {
  using Shares = std::vector<double>;
  const Graph two = Graph::of(catalogue(), "cm384", 768).value();
  EXPECT_EQ(shares_by_layer(two, 0, 7), (Shares{1, 0, 0, 1, 0, 0})) << "within a node";
  EXPECT_EQ(shares_by_layer(two, 0, 8), (Shares{1, 1, 1, 1, 0, 0})) << "within a supernode";
  EXPECT_EQ(shares_by_layer(two, 383, 384), (Shares{0, 0, 0, 0, 1, 1})) << "between supernodes";
  EXPECT_TRUE(two.way(5, 5).empty());
  EXPECT_EQ(two.way(0, 8).size(), 7U + 112 + 112 + 7);
  const Graph server = Graph::of(catalogue(), "hgx-h20", 8).value();
  EXPECT_EQ(shares_by_layer(server, 0, 7), (Shares{1, 0, 0, 1, 0, 0}));
}

TEST(Graph, GivesEveryoneTheirOwnPorts) {
  // A shift by one node: all accelerators send at once, and nobody waits for another one.
  const Graph graph = Graph::of(catalogue(), "cm384", 384).value();
  std::vector<Flow> flows;
  for (std::uint32_t chip = 0; chip < 384; ++chip)
    flows.push_back({.bytes = 1, .way = graph.way(chip, (chip + 8) % 384)});
  for (const double rate : fair_rates(graph.capacities_gb_per_s(), flows))
    EXPECT_NEAR(rate, 392, 1e-9);
}

}  // namespace
}  // namespace daymark::fabric
