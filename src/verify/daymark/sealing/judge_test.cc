#include "daymark/sealing/judge.h"

#include <gtest/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/sealing/opening.h"
#include "daymark/sealing/sealing_testing.h"

namespace daymark::sealing {

namespace {

using governor::testing::verdict;
using testing::DataOwner;
using testing::GovernedHost;

/// A chip, and owners who ask for this and that.
class Judge : public ::testing::Test {
 protected:
  [[nodiscard]] std::string fleet_policy(const std::string& more = "") const {
    return R"({"charter": ")" + host.fingerprint() + R"(", "lasts": "8h")" + more + "}";
  }

  /// What a request leads to: "ok", or error and clause.
  std::string outcome_of(const std::string& policy, const GovernedHost::Asking& how = {}) {
    DataOwner owner(policy);
    const auto asked = host.ask(owner.header.id, how);
    const auto answer = owner.answer(asked.file, host.world.now);
    if (!answer) return "no answer: " + std::string(verdict(answer));
    if (answer->grant) return "ok";
    return std::string(verdict(answer->grant)) + " " + answer->grant.error().subject;
  }

  GovernedHost host;
};

class Opening : public Judge {};

std::vector<Byte> challenge_of(Byte byte) {
  return std::vector<Byte>(16, byte);
}

}  // namespace

TEST_F(Judge, releases_to_a_chip_that_meets_every_clause) {
  const std::string chip = to_hex(host.device.chip.id.view());
  const std::string firmware = to_hex(host.device.platform.firmware);
  EXPECT_EQ(outcome_of(fleet_policy()), "ok");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "licence": true, "level": "L1", "standings": ["licensed"],
      "chips": [")" + chip + R"("], "firmware": [")" +
                                    firmware + R"("],
      "zone": {"near": "50.11,8.68", "within_km": 1500})")),
            "ok");
  EXPECT_EQ(outcome_of(R"({"lasts": "1h", "chips": [")" + chip + R"("]})", {.history = false}),
            "ok");
}

TEST_F(Judge, releases_nothing_to_a_chip_that_was_sold) {
  host.transfer();
  EXPECT_EQ(outcome_of(fleet_policy()), "release_transferred policy.charter");
}

TEST_F(Judge, names_the_clause_that_is_not_met) {
  const std::string other(64, '1');
  EXPECT_EQ(outcome_of(R"({"lasts": "1h", "charter": ")" + other + R"("})"),
            "bundle_trust policy.charter");
  EXPECT_EQ(outcome_of(fleet_policy(), {.history = false}), "release_history policy.charter");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "chips": [")" + other.substr(32) + "\"]")),
            "release_chip policy.chips");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "firmware": [")" + other + "\"]")),
            "release_firmware policy.firmware");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "standings": ["observing"])")),
            "release_standing policy.standings");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "level": "L2")")), "release_level policy.level");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "zone": {"fence": true})")),
            "release_zone policy.zone.fence");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "zone": {"countries": ["SG"]})")),
            "release_zone policy.zone");
  EXPECT_EQ(outcome_of(fleet_policy(R"(, "zone": {"not_countries": ["DE"]})")),
            "release_zone policy.zone");
}

TEST_F(Judge, counts_round_trips_by_their_age_and_by_who_may_lie) {
  const std::string near = R"(, "zone": {"near": "50.11,8.68", "within_km": 1500)";
  // Of two beacons one may lie, and the other alone says nothing then.
  EXPECT_EQ(outcome_of(fleet_policy(near + "}"), {.round_trips_ms = {1, 0, 0}}),
            "release_zone policy.zone");
  EXPECT_EQ(outcome_of(fleet_policy(near + "}"), {.ranged_ago = hours(2)}),
            "release_zone policy.zone");
  EXPECT_EQ(outcome_of(fleet_policy(near + R"(, "still": "2h"})"), {.ranged_ago = hours(2)}), "ok");
  EXPECT_EQ(outcome_of(fleet_policy(near + R"(, "still": "1h"})"), {.ranged_ago = hours(2)}),
            "release_zone policy.zone");
}

TEST_F(Judge, wants_the_request_young) {
  DataOwner owner(fleet_policy());
  const auto asked = host.ask(owner.header.id);
  const auto at = [&](Millis later) {
    const auto answer = owner.answer(asked.file, host.world.now + later);
    return std::string(verdict(answer->grant));
  };
  EXPECT_EQ(at(minutes(11)), "release_age");
  EXPECT_EQ(at(-minutes(5)), "release_later");
  EXPECT_EQ(at(minutes(9)), "ok");
  EXPECT_EQ(at(minutes(9)), "release_again");
}

TEST_F(Judge, wants_the_challenge_answered_where_one_was_given) {
  DataOwner owner(fleet_policy());
  const auto asked = host.ask(owner.header.id, {.challenge = challenge_of(1)});
  const UnixMillis now = host.world.now;
  EXPECT_EQ(verdict(owner.answer(asked.file, now, challenge_of(2))->grant), "release_challenge");
  EXPECT_EQ(verdict(owner.answer(asked.file, now, challenge_of(1))->grant), "ok");
}

TEST_F(Judge, refuses_what_belongs_to_others) {
  DataOwner owner(fleet_policy());
  const DataOwner stranger(fleet_policy(R"(, "licence": true)"));
  const UnixMillis now = host.world.now;
  EXPECT_EQ(verdict(owner.answer(host.ask(stranger.header.id).file, now)->grant), "sealing_other");
  EXPECT_EQ(verdict(owner.answer(bytes_of("request"), now)), "sealing_form");

  // A chip's attestation around another key, and another's history around this attestation.
  Request request = parse_request(host.ask(owner.header.id).file).value();
  const Request next = parse_request(host.ask(owner.header.id).file).value();
  const auto outcome = [&](const Request& one) {
    return std::string(verdict(owner.answer(print_request(one), now)->grant));
  };
  Request mixed = request;
  mixed.statement = next.statement;
  EXPECT_EQ(outcome(mixed), "release_statement");
  mixed = request;
  mixed.history = next.history;
  EXPECT_EQ(outcome(mixed), "release_history");
  mixed = request;
  mixed.attestation[mixed.attestation.size() - 1] ^= 1U;
  EXPECT_EQ(outcome(mixed), "cose_signature");
  EXPECT_EQ(outcome(request), "ok");
}

TEST_F(Judge, ends_a_release_with_the_licence) {
  DataOwner owner(R"({"charter": ")" + host.fingerprint() +
                  R"(", "lasts": "300d", "licence": true})");
  const UnixMillis now = host.world.now;
  const auto answer = owner.answer(host.ask(owner.header.id).file, now);
  ASSERT_EQ(verdict(answer->grant), "ok");
  EXPECT_GT(answer->release.released->ends, now + days(6));
  EXPECT_LE(answer->release.released->ends, now + days(7));
}

TEST_F(Opening, opens_for_this_chip_until_the_end) {
  DataOwner owner(fleet_policy());
  const auto asked = host.ask(owner.header.id);
  const auto answer = owner.answer(asked.file, host.world.now);
  ASSERT_EQ(verdict(answer->grant), "ok");
  const Grant grant = parse_grant(*answer->grant).value();
  const auto open = [&](GovernedHost& by, const crypto::ExchangeSecretKey& secret) {
    const auto attested = by.attest(challenge_of(3));
    return open_grant(grant, {owner.header, attested.content, secret});
  };
  const auto opened = open(host, asked.secret);
  ASSERT_EQ(verdict(opened), "ok");
  EXPECT_EQ(opened->key, owner.key.data);
  EXPECT_GT(opened->life, hours(7));
  EXPECT_LE(opened->life, hours(8));
  EXPECT_EQ(verdict(open(host, {})), "seal_not_opened");

  GovernedHost other(2);
  EXPECT_EQ(verdict(open(other, asked.secret)), "grant_chip");
  host.device.live(hours(8));
  EXPECT_EQ(verdict(open(host, asked.secret)), "grant_over");
  // Nobody knows then whether it is over.
  host.device.wait(days(30));
  EXPECT_EQ(verdict(open(host, asked.secret)), "release_time");
  host.device.range();
}

TEST_F(Opening, takes_no_grant_that_was_changed) {
  DataOwner owner(fleet_policy());
  const auto asked = host.ask(owner.header.id);
  const auto answer = owner.answer(asked.file, host.world.now);
  ASSERT_EQ(verdict(answer->grant), "ok");
  const Grant grant = parse_grant(*answer->grant).value();
  ASSERT_EQ(verdict(verify_grant(grant, owner.header)), "ok");
  Grant other = grant;
  other.policy = fleet_policy(R"(, "level": "L0")");
  EXPECT_EQ(verdict(verify_grant(other, owner.header)), "sealing_form");
  other = grant;
  other.sealed.box.back() ^= 1U;
  EXPECT_EQ(verdict(verify_grant(other, owner.header)), "sealing_form");
  other = grant;
  other.record.back() ^= 1U;
  EXPECT_EQ(verdict(verify_grant(other, owner.header)), "grant_signer");
  const DataOwner stranger(fleet_policy(R"(, "licence": true)"));
  FoundHeader elsewhere = stranger.header;
  elsewhere.header.owner = owner.header.header.owner;
  EXPECT_EQ(verdict(verify_grant(grant, elsewhere)), "sealing_other");
}

}  // namespace daymark::sealing
