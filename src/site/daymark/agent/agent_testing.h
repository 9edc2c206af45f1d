// An authority in memory for an agent's tests, and an agent between it and a real governor. Tests
// only.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/agent/agent.h"
#include "daymark/authority/client/client.h"
#include "daymark/base/manual_clock.h"
#include "daymark/base/time.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/net/errors.h"

namespace daymark::agent::testing {

/// Hands out what it was given, in the order in which it was given, and keeps what is posted.
class FakeAuthority final : public authority::ChipServices {
 public:
  /// An order at its place in its stream.
  void publish(const order::testing::Logged& logged) {
    const governor::OrderParts parts = governor::testing::parts_of(logged);
    const order::Order order = order::parse_signed_order(parts.envelope).value().order;
    const bool fleet = order.stream() == order::Stream::fleet;
    const std::uint64_t seq = fleet ? order.seq : next_own_++;
    entries_.push_back({fleet, seq, parts});
  }

  /// Something at the next place of the fleet's stream, whatever it is.
  void hand_out(governor::OrderParts parts) { entries_.push_back({true, ~0ULL, std::move(parts)}); }

  /// Takes back what was published last.
  void withdraw() { entries_.pop_back(); }

  Outcome<std::vector<governor::OrderParts>> feed(const ChipId&, std::uint64_t fleet_seq,
                                                  std::uint64_t own_seq) const override {
    if (down) return refuse(errc::net_unreachable, "authority");
    std::vector<governor::OrderParts> out;
    for (const Entry& entry : entries_) {
      if (entry.seq > (entry.fleet ? fleet_seq : own_seq)) out.push_back(entry.parts);
    }
    return out;
  }

  Outcome<std::vector<authority::AppealParts>> appeals(const Digest& order) const override {
    if (down) return refuse(errc::net_unreachable, "authority");
    const auto found = appeals_of.find(order);
    return found == appeals_of.end() ? std::vector<authority::AppealParts>{} : found->second;
  }

  Outcome<std::optional<governor::LeafParts>> leaf(const ChipId&) const override {
    if (down) return refuse(errc::net_unreachable, "authority");
    return newest_leaf;
  }

  Outcome<void> post_renewal(ByteView request) const override { return keep(request, requests); }

  Outcome<void> post_receipt(ByteView receipt) const override { return keep(receipt, receipts); }

  Outcome<std::string> post_attestation(ByteView attestation) const override {
    DAYMARK_CHECK(keep(attestation, attestations));
    return answer;
  }

  Outcome<void> post_ranging(const ChipId&,
                             const std::vector<std::vector<Byte>>& list) const override {
    for (const std::vector<Byte>& one : list)
      DAYMARK_CHECK(keep(one, ranging));
    return {};
  }

  bool down = false;
  std::map<Digest, std::vector<authority::AppealParts>> appeals_of;
  std::optional<governor::LeafParts> newest_leaf;
  std::string answer = R"({"stored":true,"consistent":true})";
  mutable std::vector<std::vector<Byte>> requests;
  mutable std::vector<std::vector<Byte>> receipts;
  mutable std::vector<std::vector<Byte>> attestations;
  mutable std::vector<std::vector<Byte>> ranging;

 private:
  struct Entry {
    bool fleet = false;
    std::uint64_t seq = 0;
    governor::OrderParts parts;
  };

  Outcome<void> keep(ByteView bytes, std::vector<std::vector<Byte>>& where) const {
    if (down) return refuse(errc::net_unreachable, "authority");
    where.emplace_back(bytes.begin(), bytes.end());
    return {};
  }

  std::vector<Entry> entries_;
  std::uint64_t next_own_ = 2;  ///< the first is the enrolment
};

/// An enrolled chip that knows the time, and its agent.
class AgentTest : public ::testing::Test {
 protected:
  void SetUp() override {
    device.enrol();
    device.range();
  }

  [[nodiscard]] AgentPeers peers() { return {&device.client(), &authority, &clock, &random, {}}; }

  /// A cycle that must work; the name of its only problem, or "".
  std::string_view cycle() { return cycle_of(agent); }

  static std::string_view cycle_of(Agent& one) {
    const Outcome<void> done = one.cycle();
    if (!done) return governor::testing::verdict(done);
    const std::vector<Problem>& problems = one.state().problems;
    if (problems.size() > 1) return "several problems";
    return problems.empty() ? "" : entry_of(problems[0].failure.error.code).name;
  }

  /// A second later, so that each order is later than the one before.
  order::testing::Logged policy() {
    device.wait(seconds(1));
    return world.prove(world.policy({}), {"owner", "regulator-a"});
  }

  order::testing::Logged amendment(const order::Charter& next) {
    device.wait(seconds(1));
    return world.prove(world.amend(next), {"owner", "regulator-a"});
  }

  order::testing::Logged stop() {
    device.wait(seconds(1));
    return world.prove(world.suspend_chip(device.target(), days(1)), {"maker", "regulator-a"});
  }

  [[nodiscard]] std::uint64_t refusals() { return device.governor().state().refusal_total; }

  [[nodiscard]] std::uint64_t fleet_seq() { return device.governor().state().fleet.seq; }

  [[nodiscard]] std::uint64_t own_seq() { return device.governor().state().own.seq; }

  order::testing::World world;
  governor::testing::Device device{world};
  FakeAuthority authority;
  ManualClock clock{&world.now};
  crypto::SeededRandom random{7};
  Agent agent{{}, peers()};
};

}  // namespace daymark::agent::testing
