#include "daymark/model/fabric/graph.h"

#include <utility>

namespace daymark::fabric {

Outcome<Graph> Graph::of(const catalog::Catalog& catalog, std::string_view system,
                         std::uint32_t chips) {
  DAYMARK_TRY(Fabric fabric, fabric_of(catalog, system, chips));
  DAYMARK_TRY(const std::optional<Wiring> wiring, wiring_of(catalog, system));
  return Graph(std::move(fabric), wiring);
}

Graph::Graph(Fabric fabric, const std::optional<Wiring>& wiring) : fabric_(std::move(fabric)) {
  const auto set = [&](Layer layer, std::uint32_t links, double gb_per_s) {
    links_[index(layer)] = links;
    gb_per_s_[index(layer)] = gb_per_s;
  };
  double chip_link_gb_per_s = fabric_.scale_up.gb_per_s;
  if (wiring) {
    planes_ = wiring->planes;
    l2_per_plane_ = wiring->l2_per_plane;
    chips_per_node_ = wiring->chips_per_node;
    const std::uint32_t lanes = wiring->lanes_per_chip / wiring->planes;
    chip_link_gb_per_s = lanes * wiring->lane_gb_per_s;
    const std::uint32_t uplinks = (node_of(fabric_.chips - 1) + 1) * wiring->l2_switches();
    set(Layer::l1_to_l2, uplinks, wiring->lane_gb_per_s);
    set(Layer::l2_to_l1, uplinks, wiring->lane_gb_per_s);
  }
  set(Layer::chip_to_switch, fabric_.chips * planes_, chip_link_gb_per_s);
  set(Layer::switch_to_chip, fabric_.chips * planes_, chip_link_gb_per_s);
  const std::uint32_t rails = fabric_.domains() > 1 ? fabric_.chips : 0;
  set(Layer::chip_to_scale_out, rails, fabric_.scale_out.gb_per_s);
  set(Layer::scale_out_to_chip, rails, fabric_.scale_out.gb_per_s);
  for (std::size_t layer = 1; layer < layer_count; ++layer)
    first_[layer] = first_[layer - 1] + links_[layer - 1];
}

std::vector<double> Graph::capacities_gb_per_s() const {
  std::vector<double> out;
  for (std::size_t layer = 0; layer < layer_count; ++layer)
    out.insert(out.end(), links_[layer], gb_per_s_[layer]);
  return out;
}

std::vector<LinkShare> Graph::way(std::uint32_t from, std::uint32_t to) const {
  std::vector<LinkShare> out;
  if (from == to) return out;
  if (from / fabric_.domain != to / fabric_.domain) {
    out.push_back({first_[index(Layer::chip_to_scale_out)] + from, 1});
    out.push_back({first_[index(Layer::scale_out_to_chip)] + to, 1});
    return out;
  }
  add_chip_links(out, Layer::chip_to_switch, from);
  if (l2_per_plane_ > 0 && node_of(from) != node_of(to)) {
    add_node_links(out, Layer::l1_to_l2, from);
    add_node_links(out, Layer::l2_to_l1, to);
  }
  add_chip_links(out, Layer::switch_to_chip, to);
  return out;
}

/// A node never spans two domains.
std::uint32_t Graph::node_of(std::uint32_t chip) const {
  return chip / chips_per_node_;
}

void Graph::add_chip_links(std::vector<LinkShare>& way, Layer layer, std::uint32_t chip) const {
  const std::uint32_t first = first_[index(layer)] + chip * planes_;
  for (std::uint32_t plane = 0; plane < planes_; ++plane)
    way.push_back({first + plane, 1.0 / planes_});
}

void Graph::add_node_links(std::vector<LinkShare>& way, Layer layer, std::uint32_t chip) const {
  const std::uint32_t links = planes_ * l2_per_plane_;
  const std::uint32_t first = first_[index(layer)] + node_of(chip) * links;
  for (std::uint32_t link = 0; link < links; ++link)
    way.push_back({first + link, 1.0 / links});
}

}  // namespace daymark::fabric
