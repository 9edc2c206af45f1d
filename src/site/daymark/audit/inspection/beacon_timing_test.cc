#include "daymark/audit/inspection/beacon_timing.h"

#include <gtest/gtest.h>

#include "daymark/audit/inspection/nonce_first.h"
#include "daymark/base/errors.h"
#include "daymark/beacon/errors.h"
#include "daymark/beacon/udp_chip_testing.h"
#include "daymark/net/errors.h"

namespace daymark::inspection {
namespace {

using beacon::testing::RunningBeacon;

const SignedStatement signed_statement{{1, 2, 3}, {{9}}};

stocktake::ListeningBeacon listening(const RunningBeacon& beacon) {
  return {"jurong", crypto::ed25519_public(beacon.settings().key), beacon.settings().place,
          net::print_endpoint(beacon.local())};
}

/// ranging::ChipSession must draw its nonce first. Otherwise the public digest would become the
/// session's secret key.
TEST(NonceFirst, BecomesTheNonceOfASessionAndNothingElse) {
  crypto::SeededRandom rest(1);
  crypto::SeededRandom same(1);
  NonceFirst random(signed_statement.digest, rest);
  ranging::ChipSession session;
  ByteArray<ranging::opening_size_max> space{};
  const auto opening = session.open(signed_statement.key, {}, random, space);
  ASSERT_TRUE(opening);
  EXPECT_EQ(session.nonce(), signed_statement.digest);
  const crypto::ExchangeSecretKey exchange{same.draw<32>()};
  const auto sent = crypto::x25519_public(exchange).bytes;
  EXPECT_FALSE(std::ranges::search(*opening, sent).empty()) << "the key comes from the rest";
}

TEST(NonceFirst, GivesTheNonceOnce) {
  crypto::SeededRandom rest(1);
  NonceFirst random(signed_statement.digest, rest);
  EXPECT_EQ(random.draw<32>(), signed_statement.digest);
  EXPECT_NE(random.draw<32>(), signed_statement.digest);
  NonceFirst other(signed_statement.digest, rest);
  EXPECT_NE(other.draw<16>(), ByteArray<16>{});
  EXPECT_NE(other.draw<32>(), signed_statement.digest) << "a nonce that was not first is none";
}

TEST(BeaconTiming, ReceiptsNameTheStatementAndItsKey) {
  const RunningBeacon beacon;
  crypto::SystemRandom random;
  const auto timings = time_statement(signed_statement, {listening(beacon)}, random);
  ASSERT_EQ(timings.size(), 1U);
  EXPECT_EQ(timings[0].beacon, "jurong");
  ASSERT_TRUE(timings[0].outcome);
  const auto receipt = ranging::parse_receipt(timings[0].outcome->receipt);
  ASSERT_TRUE(receipt);
  EXPECT_EQ(receipt->chip_nonce, signed_statement.digest);
  EXPECT_EQ(receipt->chip, crypto::ed25519_public(signed_statement.key));
  EXPECT_EQ(timings[0].outcome->said.least_round_trip, receipt->least_round_trip);
  EXPECT_GT(receipt->least_round_trip.value, 0);
}

TEST(BeaconTiming, NamesEachBeaconThatDidNotMeasure) {
  const RunningBeacon beacon;
  stocktake::ListeningBeacon stranger = listening(beacon);
  stranger.key.bytes[0] ^= 1;
  stocktake::ListeningBeacon moved = listening(beacon);
  moved.place.latitude += 1;
  stocktake::ListeningBeacon nowhere = listening(beacon);
  nowhere.address = "beacon.example";
  const auto silent = net::UdpSocket::bind({});
  ASSERT_TRUE(silent);
  stocktake::ListeningBeacon quiet = listening(beacon);
  quiet.address = net::print_endpoint(silent->local());
  crypto::SystemRandom random;
  TimingOptions patience;
  patience.session = {{50}, 2, seconds(2), true};
  const auto timings =
      time_statement(signed_statement, {stranger, moved, nowhere, quiet}, random, patience);
  ASSERT_EQ(timings.size(), 4U);
  EXPECT_FALSE(timings[0].outcome);
  EXPECT_FALSE(timings[1].outcome);
  EXPECT_EQ(timings[2].outcome.error().error.code, errc::net_address_malformed);
  EXPECT_EQ(timings[3].outcome.error().error.code, errc::net_timeout);
}

/// All hosts of a site answer at the same moment, often from one address.
TEST(BeaconTiming, RetriesABusyBeacon) {
  beacon::BeaconOptions options;
  options.settings = beacon::testing::settings();
  options.settings.limits.per_address = {1, 3'600'000'000'000};
  const RunningBeacon beacon(options);
  crypto::SystemRandom random;
  TimingOptions patience;
  std::vector<Millis> rests;
  patience.pause = [&](Millis rest) { rests.push_back(rest); };
  patience.attempts = 3;
  ASSERT_TRUE(time_statement(signed_statement, {listening(beacon)}, random, patience)[0].outcome);
  EXPECT_TRUE(rests.empty());
  const auto refused = time_statement(signed_statement, {listening(beacon)}, random, patience);
  EXPECT_EQ(refused[0].outcome.error().error.code, errc::beacon_rate);
  ASSERT_EQ(rests.size(), 2U);
  EXPECT_GE(rests[0], seconds(1));
  EXPECT_LE(rests[0], seconds(4));
}

TEST(BeaconTiming, TurnsARoundTripIntoKilometres) {
  EXPECT_NEAR(km_most({2'000'000}), 299.792458, 1e-6);
}

}  // namespace
}  // namespace daymark::inspection
