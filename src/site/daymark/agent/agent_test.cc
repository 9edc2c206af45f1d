// The agent between a real governor and an authority in memory.
#include "daymark/agent/agent.h"

#include <gtest/gtest.h>

#include "daymark/agent/agent_testing.h"
#include "daymark/agent/process_testing.h"
#include "daymark/agent/scripted_peer_testing.h"
#include "daymark/base/manual_clock.h"
#include "daymark/beacon/udp_chip_testing.h"
#include "daymark/governor/errors.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::agent {
namespace {

using governor::Standing;
using governor::testing::Device;
using governor::testing::verdict;
using order::OrderKind;
using order::testing::World;
using testing::AgentTest;

bool asks_to_apply(ByteView request) {
  cbor::Reader reader(request);
  const auto op = governor::read_op(reader);
  return op && *op == governor::Op::apply;
}

/// A beacon of its own for the chip, and a count of what its host was asked beside the core.
class AgentRangingTest : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::pin_first_beacon(world, crypto::ed25519_public(beacon.settings().key),
                              beacon.settings().place);
  }

  void cycle(Agent& agent) {
    ASSERT_EQ(verdict(agent.cycle()), "ok");
    EXPECT_TRUE(agent.state().problems.empty());
  }

  [[nodiscard]] AgentOptions options() const {
    AgentOptions out;
    out.beacons = {{0, net::print_endpoint(beacon.local())}};
    out.ranging_period = {};
    return out;
  }

  World world;
  beacon::testing::RunningBeacon beacon;
  testing::FakeAuthority authority;
  ManualClock clock{&world.now};
  crypto::SeededRandom random{7};
};

TEST_F(AgentRangingTest, CarriesWhereTheGovernorHasNoSocketAndAsksOnce) {
  Device device{world};
  device.enrol();
  int asked = 0;
  const governor::Transport host = [&](ByteView request) -> Outcome<std::vector<Byte>> {
    ++asked;
    return device.exchange(request);
  };
  Agent agent{options(), {&device.client(), &authority, &clock, &random, {}, nullptr, host}};
  cycle(agent);
  cycle(agent);
  EXPECT_EQ(authority.ranging.size(), 2U);
  EXPECT_EQ(asked, 1);
  EXPECT_EQ(device.governor().state().refusal_total, 1U);
}

TEST_F(AgentRangingTest, LeavesTheSessionToAGovernorWithASocket) {
  const testing::ProcessFolder folder("agent");
  SystemClock ticks;
  auto opened = GovernorProcess::open(folder.options(world), ticks, random);
  ASSERT_EQ(verdict(opened), "ok");
  const testing::RunningProcess running(*std::move(opened));
  bool answered_by_core = false;
  const governor::Transport wire = testing::transport_to(folder.options(world).socket);
  const governor::Transport watched = [&](ByteView request) {
    cbor::Reader reader(request);
    answered_by_core |= governor::read_op(reader) == governor::Op::range_answer;
    return wire(request);
  };
  governor::Client client(watched);
  const auto nonce = client.begin_enrolment();
  ASSERT_EQ(verdict(nonce), "ok");
  ASSERT_EQ(verdict(testing::enrol_with(world, client, *nonce)), "ok");
  Agent agent{options(), {&client, &authority, &clock, &random, {}, nullptr, watched}};
  cycle(agent);
  ASSERT_EQ(authority.ranging.size(), 1U);
  EXPECT_EQ(ranging::parse_receipt(authority.ranging[0])->chip, running.chip());
  EXPECT_FALSE(answered_by_core);
}

TEST_F(AgentRangingTest, AStopEndsACycleBeforeItsNextStep) {
  Device device{world};
  device.enrol();
  std::stop_source stop;
  testing::ScriptedPeer silent([&](const net::Datagram&) {
    stop.request_stop();
    return std::vector<Byte>{};
  });
  AgentOptions patient = options();
  patient.beacons = {{0, net::print_endpoint(silent.socket.local())},
                     {1, net::print_endpoint(silent.socket.local())}};
  patient.patience = {minutes(1), 4, minutes(4)};
  Agent agent{patient, {&device.client(), &authority, &clock, &random, {}}};
  EXPECT_EQ(verdict(agent.cycle(stop.get_token())), "ok");
  EXPECT_EQ(silent.requests, 1);
  EXPECT_TRUE(agent.state().problems.empty());  // nobody let it down
  EXPECT_TRUE(authority.requests.empty());
  EXPECT_TRUE(authority.attestations.empty());
  patient.beacons.clear();
  Agent next{patient, {&device.client(), &authority, &clock, &random, {}}};
  cycle(next);
  EXPECT_EQ(authority.attestations.size(), 1U);
}

TEST_F(AgentTest, AnUnprovisionedChipIsLeftAlone) {
  Device fresh(world, 2);
  Agent other({}, {&fresh.client(), &authority, &clock, &random, {}});
  ASSERT_EQ(verdict(other.cycle()), "ok");
  EXPECT_EQ(other.state().chip, fresh.chip.id);
  EXPECT_TRUE(authority.requests.empty());
  EXPECT_TRUE(authority.attestations.empty());
  EXPECT_TRUE(other.state().problems.empty());
}

TEST_F(AgentTest, OrdersAreAppliedAndTheirReceiptsPosted) {
  authority.publish(policy());
  authority.publish(stop());
  authority.publish(policy());
  EXPECT_EQ(cycle(), "");
  EXPECT_EQ(fleet_seq(), 2U);
  EXPECT_EQ(own_seq(), 2U);
  EXPECT_EQ(agent.state().orders_applied, 3U);
  ASSERT_EQ(authority.receipts.size(), 3U);
  const auto scratch = std::make_unique<governor::DocumentScratch>();
  const auto receipt =
      governor::verify_order_receipt(authority.receipts[1], device.chip.key, *scratch);
  ASSERT_TRUE(receipt);
  EXPECT_EQ(receipt->kind, OrderKind::suspend);
  EXPECT_EQ(cycle(), "");
  EXPECT_EQ(authority.receipts.size(), 3U);
}

/// The authority keeps one receipt of an order, the newest: it has to say what the order did.
TEST_F(AgentTest, AnAgentThatStartsAnewPostsNoReceiptOfWhatTheChipTookBefore) {
  authority.publish(policy());
  authority.publish(stop());
  EXPECT_EQ(cycle(), "");
  ASSERT_EQ(authority.receipts.size(), 2U);
  Agent next({}, peers());
  EXPECT_EQ(cycle_of(next), "");
  EXPECT_EQ(next.state().orders_applied, 0U);
  EXPECT_EQ(authority.receipts.size(), 2U);
  EXPECT_EQ(refusals(), 0U);
  authority.publish(policy());
  EXPECT_EQ(cycle_of(next), "");
  EXPECT_EQ(authority.receipts.size(), 3U);
}

TEST_F(AgentTest, AReleasedChipSaysSoAndAsksForNothing) {
  authority.publish(
      world.prove(world.scope_order(OrderKind::release, {device.target()}), {"owner"}));
  authority.publish(policy());
  EXPECT_EQ(cycle(), "");
  EXPECT_EQ(device.standing(), Standing::released);
  EXPECT_EQ(authority.receipts.size(), 1U);
  device.wait(hours(7));
  EXPECT_EQ(cycle(), "");
  EXPECT_EQ(authority.attestations.size(), 1U);
  EXPECT_TRUE(authority.requests.empty());
  EXPECT_EQ(refusals(), 0U);
}

TEST_F(AgentTest, WithoutTheAuthorityTheGovernorIsStillRead) {
  authority.down = true;
  ASSERT_EQ(verdict(agent.cycle()), "ok");
  std::vector<std::string> steps;
  for (const Problem& problem : agent.state().problems)
    steps.push_back(problem.step);
  EXPECT_EQ(steps, (std::vector<std::string>{"orders", "renewal", "attestation"}));
  EXPECT_EQ(agent.state().status.status.standing, Standing::observing);
}

TEST_F(AgentTest, AReceiptThatCouldNotBePostedIsPostedLater) {
  authority.publish(policy());
  // The authority goes away between the feed and the receipt.
  governor::Client gate([&](ByteView request) -> Outcome<std::vector<Byte>> {
    if (asks_to_apply(request)) authority.down = true;
    return device.exchange(request);
  });
  Agent broken({}, {&gate, &authority, &clock, &random, {}});
  ASSERT_EQ(verdict(broken.cycle()), "ok");
  EXPECT_EQ(broken.state().orders_applied, 1U);
  EXPECT_TRUE(authority.receipts.empty());
  authority.down = false;
  ASSERT_EQ(verdict(broken.cycle()), "ok");
  EXPECT_EQ(authority.receipts.size(), 1U);
}

TEST_F(AgentTest, AReceiptThatCouldNotBePostedOutlivesTheAgent) {
  const tlog::testing::TemporaryFolder folder;
  const auto run_one_cycle = [&](governor::Client& to_chip) {
    Outcome<Outbox> outbox = Outbox::open(folder.path());
    ASSERT_TRUE(outbox);
    Agent other({}, {&to_chip, &authority, &clock, &random, {}, &*outbox});
    ASSERT_EQ(verdict(other.cycle()), "ok");
  };
  authority.publish(policy());
  governor::Client gate([&](ByteView request) -> Outcome<std::vector<Byte>> {
    if (asks_to_apply(request)) authority.down = true;
    return device.exchange(request);
  });
  run_one_cycle(gate);
  EXPECT_TRUE(authority.receipts.empty());
  authority.down = false;
  run_one_cycle(device.client());
  EXPECT_EQ(authority.receipts.size(), 1U);
  run_one_cycle(device.client());
  EXPECT_EQ(authority.receipts.size(), 1U);
}

TEST_F(AgentTest, ALostAnswerOfTheGovernorIsNoRefusal) {
  bool broken = true;
  governor::Client shaky([&](ByteView request) -> Outcome<std::vector<Byte>> {
    const bool lost = broken && asks_to_apply(request);
    if (lost) return refuse(errc::net_closed, "governor");
    return device.exchange(request);
  });
  Agent other({}, {&shaky, &authority, &clock, &random, {}});
  authority.publish(policy());
  ASSERT_EQ(verdict(other.cycle()), "ok");
  ASSERT_EQ(other.state().problems.size(), 1U);
  EXPECT_EQ(other.state().problems[0].failure.error.code, errc::net_closed);
  broken = false;
  ASSERT_EQ(verdict(other.cycle()), "ok");
  EXPECT_TRUE(other.state().problems.empty());
  EXPECT_EQ(fleet_seq(), 1U);
}

TEST_F(AgentTest, AGovernorThatDoesNotAnswerEndsTheCycle) {
  governor::Client dead([](ByteView) -> Outcome<std::vector<Byte>> {
    return refuse(errc::net_unreachable, "governor");
  });
  Agent other({}, {&dead, &authority, &clock, &random, {}});
  EXPECT_EQ(verdict(other.cycle()), "net_unreachable");
}

TEST_F(AgentTest, AnAttestationGoesOutEachCycleWithANonceOfItsOwn) {
  EXPECT_EQ(cycle(), "");
  EXPECT_EQ(cycle(), "");
  ASSERT_EQ(authority.attestations.size(), 2U);
  const auto first_scratch = std::make_unique<governor::DocumentScratch>();
  const auto first =
      governor::verify_attestation(authority.attestations[0], device.chip.key, *first_scratch);
  const auto scratch = std::make_unique<governor::DocumentScratch>();
  const auto second =
      governor::verify_attestation(authority.attestations[1], device.chip.key, *scratch);
  ASSERT_TRUE(first && second);
  EXPECT_FALSE(equal(first->nonce, second->nonce));
  EXPECT_TRUE(agent.state().consistent);
  authority.answer = R"({"stored":true,"consistent":false,"finding":"x"})";
  EXPECT_EQ(cycle(), "");
  EXPECT_FALSE(agent.state().consistent);
}

TEST_F(AgentTest, CountsALongBacklogBeforeItStops) {
  governor::UsageRequest reading;
  reading.start = reading.end = world.now;
  std::vector<governor::UsageRequest> waiting(2500, reading);
  std::size_t counted = 0;
  AgentPeers peers{&device.client(), &authority, &clock, &random, nullptr};
  peers.meter = [&](const governor::Status& /*status*/) { return std::exchange(waiting, {}); };
  peers.count_usage = [&](const governor::UsageRequest& /*reading*/) -> Outcome<void> {
    ++counted;
    return {};
  };
  EXPECT_EQ(verdict(Agent({}, peers).count_rest()), "ok");
  EXPECT_EQ(counted, 2500U);
}

TEST_F(AgentTest, WhatTheMeterSaysIsRecorded) {
  int calls = 0;
  const MeterReading meter =
      [&](const governor::Status& status) -> Outcome<std::vector<governor::UsageRequest>> {
    if (++calls == 2) return refuse(errc::net_timeout, "meter");
    governor::UsageRequest reading;
    reading.end = world.now;
    reading.start = world.now - minutes(1);
    reading.level = Level::host_signed;
    reading.job = status.job;
    return std::vector{reading};
  };
  std::vector<Byte> kept;
  const auto keep = [&](ByteView record) -> Outcome<void> {
    kept.assign(record.begin(), record.end());
    return {};
  };
  Agent metered({}, {&device.client(), &authority, &clock, &random, meter, nullptr, nullptr, keep});
  const auto records = [&] { return device.governor().state().ledger.size().value; };
  const auto before = records();
  ASSERT_EQ(verdict(metered.cycle()), "ok");
  EXPECT_TRUE(metered.state().problems.empty());
  EXPECT_EQ(records(), before + 1);
  EXPECT_EQ(ledger::parse_record(kept)->end, world.now);
  ASSERT_EQ(verdict(metered.cycle()), "ok");
  ASSERT_EQ(metered.state().problems.size(), 1U);
  EXPECT_EQ(metered.state().problems.front().step, "meter");
  EXPECT_EQ(records(), before + 1);
}

}  // namespace
}  // namespace daymark::agent
