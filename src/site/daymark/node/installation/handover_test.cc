#include "daymark/node/installation/handover.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/node/installation/errors.h"
#include "daymark/order/order_testing.h"

namespace daymark::installation {

namespace {

TEST(Handover, OldKeysAreDeletedOnlyAfterTheCharterDropsThem) {
  const TemporaryDirectory root = TemporaryDirectory::make().value();
  const Directory directory(root.path());
  const order::testing::World before(1);
  const order::testing::World after(2);
  ASSERT_TRUE(make_folder(directory.keys()));
  ASSERT_TRUE(crypto::write_keys(before.party("owner").key, directory.keys()));
  const auto finish = [&](const order::testing::World& world, Millis later) {
    return finish_handover(directory, [&] { return world.encoded_charter(); }, before.now + later);
  };

  ASSERT_TRUE(record_handover(directory, "owner", to_rfc3339(before.now)));
  EXPECT_FALSE(check_no_handover(directory));
  EXPECT_TRUE(finish(after, minutes(59)));
  EXPECT_EQ(finish(before, hours(1)).error().error.code, errc::installation_other);
  EXPECT_TRUE(std::filesystem::exists(directory.secret_key("owner")));
  EXPECT_TRUE(finish(after, hours(1)));
  EXPECT_FALSE(std::filesystem::exists(directory.secret_key("owner")));
  EXPECT_TRUE(check_no_handover(directory));
}

}  // namespace

}  // namespace daymark::installation
