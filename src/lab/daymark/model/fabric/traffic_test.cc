#include "daymark/model/fabric/traffic.h"

#include <algorithm>
#include <limits>

#include <gtest/gtest.h>

#include "daymark/model/fabric/flows.h"
#include "daymark/model/fabric/graph.h"

namespace daymark::fabric {
namespace {

const catalog::Catalog& figures() {
  static const catalog::Catalog catalog =
      catalog::load_catalog(DAYMARK_SOURCE_DIR "/data/catalog").value();
  return catalog;
}

/// One domain of dies as SimGrid, ASTRA-sim and others were asked about it.
Fabric one_switch(std::uint32_t ranks) {
  Fabric out;
  out.chips = ranks;
  out.domain = ranks;
  out.scale_up = {196, 1.9};
  return out;
}

TEST(Traffic, MeetsTheClosedForms) {
  struct Known {
    std::uint32_t ranks;
    double ring_ms;
    double all_to_all_ms;
  };

  for (const Known& known : {Known{8, 8.955, 4.466}, {72, 10.332, 5.033}, {384, 11.633, 5.091}}) {
    const Fabric fabric = one_switch(known.ranks);
    const double part = 1e9 / known.ranks;
    const double step_s = step_time(fabric, Pattern::ring_step, part).total_s();
    EXPECT_NEAR(2 * (known.ranks - 1) * step_s * 1e3, known.ring_ms, 5e-4);
    const double all_s = step_time(fabric, Pattern::all_pairs, part).total_s();
    EXPECT_NEAR(all_s * 1e3, known.all_to_all_ms, 5e-4);
    EXPECT_DOUBLE_EQ(step_time(fabric, Pattern::dispatch, 1e9).total_s(), all_s);
    EXPECT_DOUBLE_EQ(step_time(fabric, Pattern::within_domains, part).total_s(), all_s);
    EXPECT_DOUBLE_EQ(step_time(fabric, Pattern::in_switch, 1e9).transfer_s, 1 / 196.0);
    EXPECT_EQ(step_time(fabric, Pattern::between_domains, 1e9).total_s(), 0);
  }
}

/// Every flow of a pattern over every link of the graph, one by one.
class EachFlow {
 public:
  explicit EachFlow(const Graph& graph) : graph_(graph), fabric_(graph.fabric()) {}

  double time_s(Pattern pattern, double bytes) {
    std::vector<Flow> flows;
    for (std::uint32_t from = 0; from < fabric_.chips; ++from) {
      for (std::uint32_t to = 0; to < fabric_.chips; ++to) {
        const double part = part_of(pattern, from, to);
        if (part > 0) flows.push_back({.bytes = bytes * part, .way = graph_.way(from, to)});
      }
    }
    return transfer_time_s(graph_.capacities_gb_per_s(), flows);
  }

 private:
  [[nodiscard]] double size(std::uint32_t domain) const {
    return std::min(fabric_.domain, fabric_.chips - domain * fabric_.domain);
  }

  [[nodiscard]] std::uint32_t next_in_domain(std::uint32_t chip) const {
    const std::uint32_t first = chip - chip % fabric_.domain;
    return chip + 1 < std::min(first + fabric_.domain, fabric_.chips) ? chip + 1 : first;
  }

  /// What one accelerator sends to another one, for each of the pattern's bytes.
  [[nodiscard]] double part_of(Pattern pattern, std::uint32_t from, std::uint32_t to) const {
    const std::uint32_t source = from / fabric_.domain;
    const std::uint32_t target = to / fabric_.domain;
    const bool same = source == target;
    const double spread = size(source) * size(target);
    if (from == to) return 0;
    switch (pattern) {
      case Pattern::ring_step:
        if (!same) return (source + 1) % fabric_.domains() == target ? 1 / spread : 0;
        // Round its domain; of a ring that leaves it, one step less.
        if (to != next_in_domain(from)) return 0;
        return fabric_.domains() == 1 ? 1 : 1 - 1 / size(source);
      case Pattern::all_pairs: return 1;
      case Pattern::within_domains: return same ? 1 : 0;
      case Pattern::between_domains: return same ? 0 : fabric_.domain / spread;
      case Pattern::dispatch: return 1.0 / fabric_.chips;
      case Pattern::in_switch: break;
    }
    return 0;
  }

  const Graph& graph_;
  const Fabric& fabric_;
};

TEST(Traffic, StandsForEveryFlowOnEveryLink) {
  struct Case {
    const char* system;
    std::uint32_t chips;
  };

  // One domain, full ones, and a last one that is not full.
  for (const Case& one : {Case{"cm384", 20},
                          {"nvl72", 72},
                          {"hgx-h800", 8},
                          {"hgx-h800", 24},
                          {"hgx-h800", 11},
                          {"hgx-h800", 27},
                          {"hgx-h800", 17}}) {
    const Graph graph = Graph::of(figures(), one.system, one.chips).value();
    for (const Pattern pattern : {Pattern::ring_step, Pattern::all_pairs, Pattern::within_domains,
                                  Pattern::between_domains, Pattern::dispatch}) {
      const double expected = EachFlow(graph).time_s(pattern, 1e9);
      EXPECT_NEAR(step_time(graph.fabric(), pattern, 1e9).transfer_s, expected, expected * 1e-9)
          << one.system << " " << one.chips << " " << static_cast<int>(pattern);
    }
  }
}

TEST(Traffic, CarriesAllFlowsOfASupernodeOneByOne) {
  constexpr std::uint32_t ranks = 384;
  std::vector<Flow> flows;
  for (std::uint32_t from = 0; from < ranks; ++from) {
    for (std::uint32_t to = 0; to < ranks; ++to)
      if (from != to) flows.push_back({.bytes = 1e6, .way = {{from}, {ranks + to}}});
  }
  EXPECT_EQ(flows.size(), 147'072U);
  const double expected = step_time(one_switch(ranks), Pattern::all_pairs, 1e6).transfer_s;
  EXPECT_NEAR(transfer_time_s(std::vector<double>(2 * ranks, 196), flows), expected, 1e-12);
}

TEST(Traffic, ServesWholeSuperClusters) {
  // 429 full domains and one of 264, whose accelerators have the most others outside.
  const Fabric fabric = fabric_of(figures(), "atlas900-sc", 165'000).value();
  const StepTime all = step_time(fabric, Pattern::all_pairs, 1e3);
  EXPECT_NEAR(all.transfer_s, (165'000 - 264) * 1e3 / 50e9, 1e-9);
  EXPECT_EQ(all.latency_s, fabric.scale_out.latency_us / 1e6);
  const StepTime within = step_time(fabric, Pattern::within_domains, 1e3);
  EXPECT_NEAR(within.transfer_s, 383 * 1e3 / 392e9, 1e-12);
  EXPECT_EQ(within.latency_s, fabric.scale_up.latency_us / 1e6);
  const StepTime between = step_time(fabric, Pattern::between_domains, 1e3);
  EXPECT_NEAR(between.transfer_s, 429 * 1e3 * 384 / 264 / 50e9, 1e-9);
}

TEST(Traffic, KnowsTheEnds) {
  EXPECT_EQ(step_time(one_switch(1), Pattern::ring_step, 1e9).total_s(), 0);
  EXPECT_EQ(step_time(one_switch(1), Pattern::all_pairs, 1e9).total_s(), 0);
  Fabric apart = one_switch(16);
  apart.domain = 8;
  EXPECT_EQ(step_time(apart, Pattern::all_pairs, 1).total_s(),
            std::numeric_limits<double>::infinity());
}

}  // namespace
}  // namespace daymark::fabric
