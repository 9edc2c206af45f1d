#include "daymark/audit/inspection/host_answer.h"

#include <gtest/gtest.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/inspection_testing.h"
#include "daymark/base/error_table.h"
#include "daymark/beacon/udp_chip_testing.h"

namespace daymark::inspection {
namespace {

using testing::identity_of;
using testing::vendors_of;

Outcome<stocktake::TpmStatement> signing_tpm(ByteView description) {
  const Digest commitment = evidence::host_commitment(description);
  return stocktake::TpmStatement{{commitment.begin(), commitment.end()}, {1}, {2}, {}};
}

Outcome<stocktake::TpmStatement> no_tpm(ByteView /*description*/) {
  return refuse(errc::inspection_no_tpm, "/dev/tpmrm0");
}

class HostAnswers : public ::testing::Test {
 protected:
  [[nodiscard]] Outcome<HostAnswer> answer(const std::vector<device::Vendor>& vendors,
                                           const TpmSigner& voucher) {
    return answer_stocktake(question, {vendors, voucher, random, {}});
  }

  crypto::SystemRandom random;
  AnswerRequest question{testing::challenge(), {5}, "node7", "Hall A"};
};

TEST_F(HostAnswers, ContainWhatGpusTpmAndBeaconsSigned) {
  const beacon::testing::RunningBeacon beacon;
  question.challenge.beacons = {{"jurong", crypto::ed25519_public(beacon.settings().key),
                                 beacon.settings().place, net::print_endpoint(beacon.local())}};
  const auto vendors = vendors_of({{identity_of("a"), true}, {identity_of("b"), false}});
  const auto given = answer(vendors, signing_tpm);
  ASSERT_TRUE(given);
  const auto parsed = stocktake::parse_answer(given->file);
  ASSERT_TRUE(parsed);
  const stocktake::HostStatement& statement = parsed->statement;
  EXPECT_EQ(statement.challenge, question.digest);
  EXPECT_EQ(statement.hall, "Hall A");
  const Digest number = stocktake::number_for(question.digest, statement.key);
  const std::vector<Byte> nonce(number.begin(), number.end());
  ASSERT_EQ(statement.reports.size(), 1U);
  EXPECT_EQ(statement.reports[0].uuid, "a");
  EXPECT_EQ(statement.reports[0].report, nonce) << "accelerators sign this answer's number";
  const auto description = evidence::parse_host_description(statement.description);
  ASSERT_TRUE(description);
  EXPECT_EQ(description->host, "node7");
  EXPECT_EQ(description->nonce, nonce);
  EXPECT_EQ(description->devices.size(), 2U);
  ASSERT_TRUE(statement.tpm);
  EXPECT_TRUE(equal(statement.tpm->attest, evidence::host_commitment(statement.description)));
  ASSERT_EQ(parsed->receipts.size(), 1U);
  const auto receipt = ranging::parse_receipt(parsed->receipts[0].receipt);
  ASSERT_TRUE(receipt);
  EXPECT_EQ(receipt->chip_nonce, parsed->digest) << "beacons time this statement";
  EXPECT_EQ(receipt->chip, statement.key);
}

TEST_F(HostAnswers, AreNeverTheSame) {
  const auto vendors = vendors_of({{identity_of("a"), true}});
  const auto first = answer(vendors, no_tpm);
  const auto second = answer(vendors, no_tpm);
  ASSERT_TRUE(first && second);
  EXPECT_NE(stocktake::parse_answer(first->file)->statement.key,
            stocktake::parse_answer(second->file)->statement.key);
}

TEST_F(HostAnswers, GiveEachGpusLevel) {
  const auto vendors = vendors_of({{identity_of("a"), true}, {identity_of("b"), false}});
  const auto vouched = answer(vendors, signing_tpm);
  ASSERT_TRUE(vouched);
  EXPECT_EQ(vouched->level_of(vouched->survey.accelerators[0]), Level::device_attested);
  EXPECT_EQ(vouched->level_of(vouched->survey.accelerators[1]), Level::tpm_bound);
  const auto bare = answer(vendors, no_tpm);
  ASSERT_TRUE(bare);
  EXPECT_EQ(bare->level_of(bare->survey.accelerators[0]), Level::device_attested);
  EXPECT_EQ(bare->level_of(bare->survey.accelerators[1]), Level::declared);
  EXPECT_FALSE(stocktake::parse_answer(bare->file)->statement.tpm);
}

TEST_F(HostAnswers, NeedOneAcceleratorThatSaysWhatItIs) {
  const auto none = answer(vendors_of({}), no_tpm);
  EXPECT_EQ(none.error().error.code, errc::inspection_empty);
  const auto lost = answer(
      vendors_of({{refuse(errc::device_lost, "nvidia chip 0", "NVML says 15"), true}}), no_tpm);
  EXPECT_EQ(lost.error().error.code, errc::inspection_empty);
  EXPECT_TRUE(lost.error().detail.contains("NVML says 15"));
}

TEST(HostName, IsValidInFileNames) {
  EXPECT_FALSE(host_name().empty());
  EXPECT_EQ(host_name("Node_7.example"), "Node_7.example");
  EXPECT_EQ(host_name("../a b\n"), "..-a-b-");
  EXPECT_EQ(host_name(std::string(200, 'x')).size(), 127U);
}

TEST(Window, RefusesAnswersBeforeAndAfterWithTheTimes) {
  const stocktake::Challenge challenge = testing::challenge();
  EXPECT_TRUE(check_window(challenge, challenge.from));
  EXPECT_TRUE(check_window(challenge, challenge.until));
  const auto early = check_window(challenge, challenge.from - Millis{1});
  EXPECT_EQ(early.error().error.code, errc::inspection_early);
  const auto late = check_window(challenge, challenge.until + Millis{1});
  EXPECT_EQ(late.error().error.code, errc::inspection_late);
  EXPECT_EQ(late.error().detail,
            "the window is from 1970-01-01T00:16:40Z until 1970-01-01T00:17:40Z, and this "
            "machine's clock reads 1970-01-01T00:17:40.001Z");
}

TEST(SiteChoice, TakesTheChallengesOwnNames) {
  stocktake::Challenge challenge = testing::challenge();
  EXPECT_EQ(choose_site(challenge, "Hall B").value(), "Hall B");
  EXPECT_EQ(choose_site(challenge, "hall b").value(), "Hall B");
  EXPECT_EQ(choose_site(challenge, "").value(), "") << "nobody said which";
  const auto other = choose_site(challenge, "Hall C");
  EXPECT_EQ(other.error().error.code, errc::inspection_hall);
  EXPECT_EQ(other.error().detail, "its sites are Hall A, Hall B");
  challenge.halls = {{"HALL B", {}, 1}, {"Hall B", {}, 1}};
  EXPECT_EQ(choose_site(challenge, "Hall B").value(), "Hall B") << "the same name comes first";
  challenge.halls.pop_back();
  EXPECT_EQ(choose_site(challenge, "").value(), "HALL B") << "there is no other";
  challenge.halls.clear();
  EXPECT_EQ(choose_site(challenge, "").value(), "");
  EXPECT_EQ(choose_site(challenge, "Hall B").value(), "Hall B") << "the list may name it";
}

}  // namespace
}  // namespace daymark::inspection
