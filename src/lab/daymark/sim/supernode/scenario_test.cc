// Runs the whole scenario on two nodes, and checks that tampering with its proof is detected.
#include "daymark/sim/supernode/scenario.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/bundle/errors.h"
#include "daymark/crypto/random.h"
#include "daymark/governor/errors.h"
#include "daymark/sim/supernode/errors.h"
#include "daymark/sim/supernode/proof_verifier.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::supernode {

namespace {

using bundle::BundleResult;

constexpr std::size_t small_nodes = 2;

class SmallSupernodeTest : public ::testing::Test {
 protected:
  static void SetUpTestSuite() {
    const tlog::testing::TemporaryFolder folder;
    auto played = run_scenario({.nodes = small_nodes, .folder = folder.path()}, [](const Step&) {});
    ASSERT_TRUE(played) << describe(played.error());
    account = std::make_unique<ScenarioResult>(*std::move(played));
  }

  static void TearDownTestSuite() { account.reset(); }

  void SetUp() override { ASSERT_TRUE(account && !account->proof.empty()); }

  static std::unique_ptr<ScenarioResult> account;
};

std::unique_ptr<ScenarioResult> SmallSupernodeTest::account;

/// Returns the reason for which a modified proof is rejected.
std::string_view fate_of(const Proof& proof, const Digest& trust) {
  const ProofVerdict verdict = judge_proof(write_proof(proof), trust);
  return verdict.result == BundleResult::refused ? entry_of(verdict.reason).name : "none";
}

TEST_F(SmallSupernodeTest, EveryStepSucceeds) {
  for (const Step& step : account->steps)
    EXPECT_TRUE(step.kept) << step.name << ": " << step.text;
  EXPECT_EQ(account->steps.back().name, "proven");
  ASSERT_EQ(account->jobs.size(), 3U);
  EXPECT_EQ(account->jobs[1].chips() + account->jobs[2].chips(), small_nodes * node_chips);
}

TEST_F(SmallSupernodeTest, ProofSaysWhatTheChipsSaid) {
  const ProofVerdict verdict = judge_proof(account->proof, account->charter);
  ASSERT_EQ(verdict.result, BundleResult::verified) << entry_of(verdict.reason).name;
  EXPECT_EQ(verdict.chips, small_nodes * node_chips + 1);
  EXPECT_EQ(verdict.cluster, small_nodes * node_chips);
  EXPECT_EQ(verdict.pods.most, small_nodes * node_chips);
  ASSERT_EQ(verdict.suspensions.size(), 1U);
  EXPECT_EQ(verdict.suspensions.front().chips, node_chips);
  ASSERT_EQ(verdict.moments.size(), account->moments.size());
  for (std::size_t i = 0; i < verdict.moments.size(); ++i) {
    StandingCounts seen{};
    for (const ChipStatus& cell : account->moments[i].cells)
      ++seen.at(static_cast<std::size_t>(cell.standing));
    EXPECT_EQ(verdict.moments[i].standings, seen) << verdict.moments[i].name;
  }
}

TEST_F(SmallSupernodeTest, VerifiesOnlyWithATrustedCharter) {
  EXPECT_EQ(judge_proof(account->proof, {}).result, BundleResult::consistent);
  const ProofVerdict other = judge_proof(account->proof, Digest{});
  EXPECT_EQ(other.result, BundleResult::refused);
  EXPECT_EQ(other.reason, errc::bundle_trust);
}

TEST_F(SmallSupernodeTest, NoByteCanChange) {
  crypto::SeededRandom random(3);
  for (int i = 0; i < 40; ++i) {
    std::vector<Byte> changed = account->proof;
    const std::size_t at = get_big_endian<std::uint64_t>(random.draw<8>()) % changed.size();
    changed[at] ^= static_cast<Byte>(1U << (i % 8));
    EXPECT_EQ(judge_proof(changed, account->charter).result, BundleResult::refused) << at;
  }
}

TEST_F(SmallSupernodeTest, NothingCanBeLeftOutOrSwapped) {
  const Proof whole = parse_proof(account->proof).value();
  EXPECT_EQ(fate_of(whole, account->charter), "none");
  Proof changed = whole;
  changed.chips.pop_back();
  EXPECT_EQ(fate_of(changed, account->charter), "supernode_moment");
  changed.moments.clear();
  EXPECT_EQ(fate_of(changed, account->charter), "none") << "the spare signed for no job";
  changed.chips.erase(changed.chips.begin());
  EXPECT_EQ(fate_of(changed, account->charter), "supernode_chip");
  changed = whole;
  changed.chips.push_back(changed.chips.front());
  changed.moments.clear();
  EXPECT_EQ(fate_of(changed, account->charter), "supernode_chip");
  changed = whole;
  std::swap(changed.moments[1], changed.moments[5]);
  EXPECT_EQ(fate_of(changed, account->charter), "supernode_moment");
  changed = whole;
  changed.moments[1].name = changed.moments[2].name;
  EXPECT_EQ(fate_of(changed, account->charter), "supernode_moment");
}

TEST_F(SmallSupernodeTest, AnOwnerMustSignTheAllocationRecord) {
  Proof changed = parse_proof(account->proof).value();
  crypto::SeededRandom random(4);
  changed.owner = vouch_for_pods(changed.pods, crypto::SecretKey{random.draw<32>()});
  EXPECT_EQ(fate_of(changed, account->charter), "supernode_owner");
}

TEST(ScenarioTest, ReportsTheStepThatFailed) {
  const tlog::testing::TemporaryFolder folder;
  std::size_t told = 0;
  const auto played = run_scenario({.nodes = 2, .folder = folder.path(), .cluster = 24},
                                   [&](const Step&) { ++told; });
  ASSERT_TRUE(played) << describe(played.error());
  EXPECT_FALSE(played->kept());
  EXPECT_EQ(played->steps.back().name, "one_more_refused") << "the licence allows it";
  EXPECT_EQ(told, played->steps.size());
  EXPECT_TRUE(played->proof.empty());
}

TEST(ScenarioTest, StopsOnRequest) {
  const tlog::testing::TemporaryFolder folder;
  std::stop_source stop;
  const auto played = run_scenario({.nodes = 2, .folder = folder.path(), .stop = stop.get_token()},
                                   [&](const Step&) { stop.request_stop(); });
  ASSERT_FALSE(played);
  EXPECT_EQ(played.error().error.code, errc::supernode_stopped);
}

}  // namespace

}  // namespace daymark::supernode
