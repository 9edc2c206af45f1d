#include "daymark/model/fabric/flows.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <limits>
#include <optional>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace daymark::fabric {
namespace {

constexpr double infinite = std::numeric_limits<double>::infinity();
constexpr double gb = 1e9;

struct Network {
  std::vector<double> capacities;
  std::vector<Flow> flows;
};

/// Up to 6 links and 12 kinds of flows; some links are out of order.
Network any_network() {
  Network out;
  const auto links = *rc::gen::inRange<std::uint32_t>(1, 7);
  for (std::uint32_t link = 0; link < links; ++link)
    out.capacities.push_back(*rc::gen::inRange(0, 50));
  const auto flows = *rc::gen::inRange(1, 13);
  for (int i = 0; i < flows; ++i) {
    Flow flow{.count = 1.0 * *rc::gen::inRange(1, 5), .bytes = *rc::gen::inRange(1, 9) * gb};
    for (std::uint32_t link = *rc::gen::inRange<std::uint32_t>(0, links); link < links; link += 2)
      flow.way.push_back({link, *rc::gen::inRange(1, 5) / 4.0});
    out.flows.push_back(std::move(flow));
  }
  return out;
}

/// What all flows of one kind put on a link for each GB/s of one of them.
double weight_on(const Flow& flow, std::uint32_t link) {
  double out = 0;
  for (const LinkShare& at : flow.way)
    if (at.link == link) out += flow.count * at.share;
  return out;
}

double load_of(const Network& network, const std::vector<double>& rates, std::uint32_t link) {
  double out = 0;
  for (std::size_t i = 0; i < rates.size(); ++i)
    out += rates[i] * weight_on(network.flows[i], link);
  return out;
}

using Rates = std::vector<std::optional<double>>;

/// The rate at which a link is full if those that have none yet grow together.
double level_of(const Network& network, const Rates& fixed, std::uint32_t link) {
  double free = network.capacities[link];
  double weight = 0;
  for (std::size_t i = 0; i < fixed.size(); ++i) {
    const double own = weight_on(network.flows[i], link);
    if (fixed[i]) {
      free -= *fixed[i] * own;
    } else {
      weight += own;
    }
  }
  return weight == 0 ? infinite : std::max(free, 0.0) / weight;
}

/// Looks at every link and every flow anew for each link that fills up.
std::vector<double> naive_rates(const Network& network) {
  Rates fixed(network.flows.size());
  for (std::size_t round = 0; round < network.capacities.size(); ++round) {
    std::vector<double> levels;
    for (std::uint32_t link = 0; link < network.capacities.size(); ++link)
      levels.push_back(level_of(network, fixed, link));
    const auto lowest = std::ranges::min_element(levels);
    const auto fullest = static_cast<std::uint32_t>(lowest - levels.begin());
    for (std::size_t i = 0; i < fixed.size(); ++i)
      if (!fixed[i] && weight_on(network.flows[i], fullest) > 0) fixed[i] = *lowest;
  }
  std::vector<double> out;
  for (const std::optional<double>& rate : fixed)
    out.push_back(rate.value());
  return out;
}

RC_GTEST_PROP(FlowsProperty, RatesAreThoseOfANaiveFilling, ()) {
  const Network network = any_network();
  const std::vector<double> rates = fair_rates(network.capacities, network.flows);
  const std::vector<double> naive = naive_rates(network);
  for (std::size_t i = 0; i < rates.size(); ++i)
    RC_ASSERT(std::abs(rates[i] - naive[i]) < 1e-9);
}

RC_GTEST_PROP(FlowsProperty, NobodyCanGainWithoutAPoorerOneLosing, ()) {
  const Network network = any_network();
  const std::vector<double> rates = fair_rates(network.capacities, network.flows);
  std::vector<double> richest(network.capacities.size());
  for (std::uint32_t link = 0; link < richest.size(); ++link) {
    RC_ASSERT(load_of(network, rates, link) <= network.capacities[link] + 1e-9);
    for (std::size_t i = 0; i < rates.size(); ++i)
      if (weight_on(network.flows[i], link) > 0) richest[link] = std::max(richest[link], rates[i]);
  }
  // Each flow passes a full link on which none is faster.
  for (std::size_t i = 0; i < rates.size(); ++i) {
    RC_ASSERT(std::ranges::any_of(network.flows[i].way, [&](const LinkShare& at) {
      const bool full = load_of(network, rates, at.link) >= network.capacities[at.link] - 1e-9;
      return full && rates[i] >= richest[at.link] - 1e-9;
    }));
  }
}

RC_GTEST_PROP(FlowsProperty, NoTransferBeatsTheBusiestLink, ()) {
  const Network network = any_network();
  const double seconds = transfer_time_s(network.capacities, network.flows);
  double one_by_one = 0;
  for (std::uint32_t link = 0; link < network.capacities.size(); ++link) {
    double bytes = 0;
    for (const Flow& flow : network.flows)
      bytes += flow.bytes * weight_on(flow, link);
    const double alone = bytes == 0 ? 0 : bytes / (network.capacities[link] * gb);
    RC_ASSERT(seconds >= alone * (1 - 1e-9));
    one_by_one += alone;
  }
  RC_ASSERT(seconds <= one_by_one * (1 + 1e-9));
}

RC_GTEST_PROP(FlowsProperty, ACountStandsForSoManyFlows, ()) {
  Network network = any_network();
  const double together = transfer_time_s(network.capacities, network.flows);
  std::vector<Flow> single;
  for (const Flow& flow : network.flows) {
    const Flow one{.count = 1, .bytes = flow.bytes, .way = flow.way};
    single.insert(single.end(), static_cast<std::size_t>(flow.count), one);
  }
  const double apart = transfer_time_s(network.capacities, single);
  RC_ASSERT(together == apart || std::abs(together / apart - 1) < 1e-9);
}

TEST(Flows, SharesLinksInTurn) {
  // The first link has two flows, the second one of them and a third flow.
  const std::vector<double> capacities{1, 0.75};
  const std::vector<Flow> flows{{.bytes = gb, .way = {{0}}},
                                {.bytes = gb, .way = {{0}, {1}}},
                                {.bytes = gb / 4, .way = {{1}}}};
  const std::vector<double> rates = fair_rates(capacities, flows);
  EXPECT_DOUBLE_EQ(rates[0], 0.625);
  EXPECT_DOUBLE_EQ(rates[1], 0.375);
  EXPECT_DOUBLE_EQ(rates[2], 0.375);
  // The third ends after 2/3 s, the first after another 7/6 s, the second 2/9 s later.
  EXPECT_NEAR(transfer_time_s(capacities, flows), 37.0 / 18, 1e-12);
}

TEST(Flows, KnowsTheEnds) {
  const std::vector<double> broken{0, 1};
  EXPECT_EQ(transfer_time_s(broken, {}), 0);
  const std::vector<Flow> stuck{{.bytes = gb, .way = {{0}}}, {.bytes = gb, .way = {{1}}}};
  EXPECT_EQ(transfer_time_s(broken, stuck), infinite);
  const std::vector<Flow> at_home{{.bytes = gb}};
  EXPECT_EQ(transfer_time_s(broken, at_home), 0);
  EXPECT_EQ(fair_rates(broken, at_home).front(), infinite);
  const std::vector<Flow> empty{{.bytes = 0, .way = {{0}}}};
  EXPECT_EQ(transfer_time_s(broken, empty), 0);
}

}  // namespace
}  // namespace daymark::fabric
