#include <array>
#include <cmath>
#include <random>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/model/collective/collective.h"
#include "daymark/model/collective/errors.h"

namespace daymark::collective {
namespace {

constexpr std::array<Operation, 6> operations{Operation::all_reduce,     Operation::all_gather,
                                              Operation::reduce_scatter, Operation::all_to_all,
                                              Operation::dispatch,       Operation::combine};
constexpr std::array<Algorithm, 6> algorithms{Algorithm::automatic, Algorithm::ring,
                                              Algorithm::tree,      Algorithm::in_switch,
                                              Algorithm::direct,    Algorithm::hierarchical};

fabric::Fabric switched(std::uint32_t chips) {
  return {.system = "switched",
          .chip = "any",
          .chips = chips,
          .domain = chips,
          .scale_up = {.gb_per_s = 196, .latency_us = 1.9},
          .scale_out = {}};
}

fabric::Fabric hosts_of_eight(std::uint32_t chips) {
  return {.system = "hosts",
          .chip = "any",
          .chips = chips,
          .domain = std::min(chips, 8U),
          .scale_up = {.gb_per_s = 450, .latency_us = 0.6},
          .scale_out = {.gb_per_s = 50, .latency_us = 2.7},
          .reduces_in_switch = true};
}

struct Anchor {
  std::uint32_t ranks;
  double ring_ms;
  double exchange_ms;
};

/// Two other simulators gave these figures for 1e9 bytes, too.
constexpr std::array<Anchor, 3> anchors{
    {{8, 8.955, 4.466}, {72, 10.332, 5.033}, {384, 11.633, 5.091}}};

TEST(CollectiveTime, ClosedFormsMeetTheFiguresOfOtherSimulators) {
  for (const Anchor& anchor : anchors) {
    const fabric::Fabric net = switched(anchor.ranks);
    const auto ring = time_of(net, {Operation::all_reduce, 1e9, Algorithm::ring});
    const auto exchange = time_of(net, {Operation::all_to_all, 1e9});
    ASSERT_TRUE(ring && exchange);
    EXPECT_NEAR(ring->closed_form_s * 1e3, anchor.ring_ms, 0.001);
    EXPECT_NEAR(exchange->closed_form_s * 1e3, anchor.exchange_ms, 0.001);
  }
}

/// Systems of all kinds, from one seed.
class Draw {
 public:
  double between(double low, double high) {
    const double share = static_cast<double>(random_() >> 11) * 0x1p-53;
    return low * std::pow(high / low, share);
  }

  std::uint32_t count(double most) { return static_cast<std::uint32_t>(between(1, most)); }

  fabric::Fabric system() {
    const std::uint32_t chips = 1 + count(200'000);
    return {.system = "drawn",
            .chip = count(4) == 1 ? "asc-910c" : "any",
            .chips = chips,
            .domain = std::min(chips, count(10'000)),
            .scale_up = {.gb_per_s = between(20, 2000), .latency_us = between(0.1, 10)},
            .scale_out = {.gb_per_s = between(2, 400), .latency_us = between(0.5, 50)},
            .reduces_in_switch = count(4) == 1};
  }

 private:
  std::mt19937_64 random_{23};
};

TEST(CollectiveTime, NothingIsQuickerThanThePhysicalBound) {
  Draw draw;
  int answered = 0;
  for (int i = 0; i < 3000; ++i) {
    const fabric::Fabric net = draw.system();
    const double bytes = draw.between(1, 0x1p50);
    for (const Operation operation : operations) {
      const Collective what{operation, bytes, algorithms[static_cast<std::size_t>(i) % 6]};
      const auto time = time_of(net, what);
      if (!time) continue;
      ++answered;
      EXPECT_GE(time->time_s, time->bound_s)
          << name_of(operation) << ' ' << name_of(time->algorithm) << ' ' << net.chips << '/'
          << net.domain << ' ' << bytes;
      EXPECT_GE(time->closed_form_s, time->bound_s * (1 - 1e-12)) << name_of(operation);
    }
  }
  EXPECT_GT(answered, 9000);
}

TEST(CollectiveTime, MoreDataNeverTakesLess) {
  for (const std::uint32_t ranks : {2U, 8U, 64U, 1024U}) {
    for (const Operation operation : operations) {
      double before = 0;
      for (double bytes = 1; bytes < 1e12; bytes *= 1.5) {
        const auto time = time_of(hosts_of_eight(ranks), {operation, bytes});
        ASSERT_TRUE(time);
        EXPECT_GE(time->time_s, before) << name_of(operation) << ' ' << ranks << ' ' << bytes;
        before = time->time_s;
      }
    }
  }
}

TEST(CollectiveTime, SwitchesThatAddUpBringMoreThanTheWire) {
  const auto time = time_of(hosts_of_eight(8), {Operation::all_reduce, 0x1p33});
  ASSERT_TRUE(time);
  EXPECT_EQ(time->algorithm, Algorithm::in_switch);
  EXPECT_GT(time->busbw_gb_per_s, 450);
}

TEST(CollectiveTime, WhatASystemCanNotDoIsRefused) {
  const auto code = [](const fabric::Fabric& net, const Collective& what) {
    const auto time = time_of(net, what);
    return time ? Errc{} : time.error().error.code;
  };
  const fabric::Fabric net = switched(8);
  EXPECT_EQ(code(net, {Operation::all_reduce, 8, Algorithm::in_switch}),
            errc::collective_algorithm);
  EXPECT_EQ(code(net, {Operation::all_reduce, 8, Algorithm::hierarchical}),
            errc::collective_algorithm);
  EXPECT_EQ(code(net, {Operation::all_to_all, 8, Algorithm::ring}), errc::collective_algorithm);
  EXPECT_EQ(code(net, {Operation::all_reduce, 0}), errc::collective_wish);
  EXPECT_EQ(code(net, {Operation::all_reduce, 1e300}), errc::collective_wish);
  EXPECT_EQ(code(net, {Operation::all_reduce, std::nan("")}), errc::collective_wish);
  EXPECT_EQ(code(switched(1), {Operation::all_reduce, 8}), errc::collective_wish);
}

TEST(CollectiveNames, AreReadInAnyWritingAndListed) {
  for (const Operation operation : operations)
    EXPECT_EQ(operation_named(name_of(operation)).value(), operation);
  for (const Algorithm algorithm : algorithms)
    EXPECT_EQ(algorithm_named(name_of(algorithm)).value(), algorithm);
  EXPECT_EQ(operation_named("All_Reduce").value(), Operation::all_reduce);
  EXPECT_EQ(operation_named("alltoall").value(), Operation::all_to_all);
  const auto unknown = operation_named("broadcast");
  ASSERT_FALSE(unknown);
  EXPECT_EQ(unknown.error().error.code, errc::usage_wrong);
  EXPECT_NE(unknown.error().detail.find("reduce-scatter"), std::string::npos);
}

}  // namespace
}  // namespace daymark::collective
