#include "daymark/redteam/direct_attacks.h"

#include <gtest/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/net/errors.h"
#include "daymark/sim/fleet/fleet_witness.h"
#include "daymark/sim/fleet/small_fleet.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::redteam {

namespace {

TEST(DirectAttacks, AGovernorAppliesAnOrderOnlyWithItsLogProof) {
  const auto fleet = sim::SmallFleet::open({.chips = 0}).value();
  ASSERT_TRUE(fleet->add_chip());
  governor::Client& chip = fleet->chips().front()->client();
  order::OrderFile file = fleet->draft({}).value();
  fleet->sign(file, {"owner", "regulator-a"});
  EXPECT_TRUE(send_unlogged_order(file, "order", "", chip).value());
  ASSERT_TRUE(fleet->submit(file));
  const std::string hash = to_hex(order::parse_order(file.payload).value().hash);
  const std::string proof = fleet->authority().client().message(hash).value().proof;
  EXPECT_FALSE(send_unlogged_order(file, "order", proof, chip).value());
}

TEST(DirectAttacks, OnlyAWitnessThatKnowsAnotherHistoryRefusesASplitView) {
  const tlog::testing::TemporaryFolder directory;
  const tlog::NoteSigner log{"log.example", {Digest{1}}};
  ManualClock clock;
  sim::FleetWitness witness({"witness.example", {Digest{2}}}, std::nullopt, clock);
  ASSERT_TRUE(witness.witness.add_log(tlog::format_vkey(log, tlog::type_ed25519)));
  const net::WitnessPeer peer{"witness", witness.witness.vkey()};
  const authority::AskWitness ask = std::bind_front(&sim::FleetWitness::cosign, &witness);
  EXPECT_FALSE(present_split_view(log, directory.path() + "/first", peer, ask).value());

  tlog::CosignedHead known = witness.heads.latest(log.name).value().value();
  known.head.root = Digest{3};
  ASSERT_TRUE(witness.heads.record(log.name, known));
  const AttackRefusal refusal =
      present_split_view(log, directory.path() + "/second", peer, ask).value();
  ASSERT_TRUE(refusal);
  EXPECT_EQ(refusal->error.code, errc::net_witness_refused);
}

}  // namespace

}  // namespace daymark::redteam
