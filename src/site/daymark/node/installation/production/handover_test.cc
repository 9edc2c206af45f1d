#include "daymark/node/installation/production/handover.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/manual_clock.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/order/order_testing.h"

namespace daymark::installation {

namespace {

/// `before` and `after` have different keys for every party.
struct KeyHandover : ::testing::Test {
  KeyHandover() {
    EXPECT_TRUE(make_folder(directory.keys()));
    store(before.party("owner").key, "owner");
    store(before.party("owner").spare, "owner-spare");
    store(before.party("maker").key, "maker");
  }

  void store(crypto::KeyPair keys, const std::string& name) const {
    keys.name = name;
    EXPECT_TRUE(crypto::write_keys(keys, directory.keys()));
  }

  [[nodiscard]] bool has(const std::string& name) const {
    return std::filesystem::exists(directory.secret_key(name));
  }

  [[nodiscard]] bool finish(const order::testing::World& in_force, Millis later) {
    clock.set(before.now + later);
    return finish_with({in_force.encoded_charter(), clock.now()});
  }

  [[nodiscard]] bool finish_with(const CharterInForce& reported) {
    return finish_handover(directory, [&] { return reported; }, clock, wait).has_value();
  }

  TemporaryDirectory root = TemporaryDirectory::make().value();
  Directory directory{root.path()};
  std::string record = directory.law() + "/handover.json";
  order::testing::World before{1};
  order::testing::World after{2};
  ManualClock clock{before.now};
  HandoverWait wait;
};

TEST_F(KeyHandover, DeletesOldKeysOnlyAfterTheCharterDropsThem) {
  store(order::testing::World(3).party("owner").key, "unrelated");
  EXPECT_EQ(record_handover(directory, before.charter(), after.charter(), before.now).value(), 3U);
  EXPECT_TRUE(finish(after, minutes(59)));
  EXPECT_TRUE(finish(before, hours(1)));
  EXPECT_TRUE(has("owner") && has("owner-spare") && has("maker"));
  EXPECT_TRUE(finish(after, hours(1)));
  EXPECT_FALSE(has("owner") || has("owner-spare") || has("maker"));
  EXPECT_TRUE(has("unrelated"));
  EXPECT_FALSE(std::filesystem::exists(record));
}

TEST_F(KeyHandover, AClockThatIsBrieflyAheadDeletesNothing) {
  ASSERT_TRUE(record_handover(directory, before.charter(), after.charter(), before.now + days(3)));
  for (int i = 0; i < 2; ++i) {
    clock.set_skew(days(40));
    EXPECT_TRUE(finish_with({before.encoded_charter(), before.now}));
    EXPECT_TRUE(finish_with({after.encoded_charter(), {}}));
    clock.advance(hours(23));
    EXPECT_TRUE(finish_with({after.encoded_charter(), {}}));
    clock.set_skew({});
    EXPECT_TRUE(finish_with({before.encoded_charter(), before.now}));
  }
  EXPECT_TRUE(has("owner") && has("owner-spare") && has("maker"));
  EXPECT_TRUE(std::filesystem::exists(record));
}

TEST_F(KeyHandover, AFleetThatLogsNothingDeletesTheKeysADayLater) {
  ASSERT_TRUE(record_handover(directory, before.charter(), after.charter(), before.now));
  for (const Millis step : {hours(1), hours(23), hours(1)}) {
    EXPECT_TRUE(has("owner"));
    clock.advance(step);
    EXPECT_TRUE(finish_with({after.encoded_charter(), {}}));
  }
  EXPECT_FALSE(has("owner"));
}

TEST_F(KeyHandover, ForgetsAnAmendmentThatNeverTookEffect) {
  ASSERT_TRUE(record_handover(directory, before.charter(), after.charter(), before.now));
  EXPECT_TRUE(finish(before, days(30)));
  EXPECT_TRUE(has("owner"));
  EXPECT_FALSE(std::filesystem::exists(record));
}

TEST_F(KeyHandover, FinishesAHandoverThatAnEarlierReleaseBegan) {
  ASSERT_TRUE(
      write_text(record, R"({"party": "owner", "binds_at": ")" + to_rfc3339(before.now) + "\"}"));
  EXPECT_TRUE(finish(after, hours(1)));
  EXPECT_FALSE(has("owner") || has("owner-spare"));
  EXPECT_TRUE(has("maker"));
}

TEST_F(KeyHandover, SignsOnlyWithKeysThatTheCharterLists) {
  EXPECT_TRUE(party_key_files(directory, after.charter()).empty());
  std::filesystem::remove(directory.secret_key("owner"));
  EXPECT_EQ(party_key_files(directory, before.charter()),
            (std::vector{directory.secret_key("owner-spare"), directory.secret_key("maker")}));
}

}  // namespace

}  // namespace daymark::installation
