#include "daymark/inventory/census/location_check.h"

#include <gtest/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/order/order_testing.h"
#include "daymark/ranging/receipt_batch.h"

namespace daymark::census {
namespace {

/// What the charter's beacons measured of one chip.
struct Measured {
  order::testing::World world{1, order::Edition::second};
  order::testing::Chip chip = order::testing::World::chip(1);
  std::vector<std::vector<Byte>> receipts;

  void by(std::size_t beacon, double round_trip_ms, Millis age = {}) {
    ranging::Receipt receipt;
    receipt.chip = chip.key;
    receipt.chip_nonce = Digest{static_cast<Byte>(receipts.size() + 1)};
    receipt.least_round_trip = {static_cast<std::int64_t>(round_trip_ms * 1e6)};
    receipt.exchanges = 4;
    receipt.place = world.charter().beacon_list()[beacon].place;
    receipt.time = order::testing::world_start - age;
    receipts.push_back(ranging::sign_receipt(receipt, world.beacon_key(beacon)).value());
  }

  [[nodiscard]] std::vector<Byte> list() const {
    return cbor::encode([&](cbor::Writer& out) {
      out.open_array(receipts.size());
      for (const std::vector<Byte>& receipt : receipts)
        out.put_bytes(receipt);
    });
  }

  [[nodiscard]] bool is_torn() const {
    return is_in_two_places(list(), chip.id, world.charter()).value();
  }
};

TEST(LocationCheck, KnowAKeyThatAnswersNearBeaconsFarApart) {
  Measured it;
  EXPECT_FALSE(it.is_torn());
  for (const std::size_t beacon : {0U, 1U, 2U, 3U})
    it.by(beacon, 0.2);
  EXPECT_TRUE(it.is_torn());
}

TEST(LocationCheck, LeaveRoomForAnOperatorThatLies) {
  Measured it;
  ASSERT_EQ(it.world.charter().faults, 1U);
  it.by(0, 0.2);
  it.by(1, 0.2);
  EXPECT_FALSE(it.is_torn());
}

TEST(LocationCheck, IgnoreSlowRoundTrips) {
  Measured it;
  for (const std::size_t beacon : {0U, 1U, 2U, 3U})
    it.by(beacon, 300);
  EXPECT_FALSE(it.is_torn());
}

TEST(LocationCheck, LetAChipTravel) {
  Measured it;
  for (const std::size_t beacon : {0U, 1U, 2U, 3U})
    it.by(beacon, 0.2, hours(24 * static_cast<std::int64_t>(beacon)));
  EXPECT_FALSE(it.is_torn());
}

TEST(LocationCheck, IgnoreInvalidReceipts) {
  Measured it;
  for (const std::size_t beacon : {0U, 1U, 2U, 3U})
    it.by(beacon, 0.2);
  const ChipId other = order::testing::World::chip(2).id;
  EXPECT_FALSE(is_in_two_places(it.list(), other, it.world.charter()).value());
  for (std::vector<Byte>& receipt : it.receipts)
    receipt.back() ^= 1;
  EXPECT_FALSE(it.is_torn());
  EXPECT_FALSE(is_in_two_places(ByteView(it.list()).first(9), it.chip.id, it.world.charter()));
}

}  // namespace
}  // namespace daymark::census
