#include "daymark/authority/client/drafting.h"

#include <string>

#include <gtest/gtest.h>

#include "daymark/authority/client/client_testing.h"

namespace daymark::client {

namespace {

using testing::verdict;
using testing::World;

class DraftingTest : public testing::ClientTest {
 protected:
  DraftingTest() {
    enrol(*served, 1);
    request.chips = {World::chip(1).id};
    request.reason = "export review";
    request.duration = hours(12);
  }

  Outcome<order::OrderFile> draft() { return draft_order(server, request, world().now, random); }

  std::string refused_option() {
    const auto file = draft();
    return verdict(file) == "usage_wrong" ? file.error().subject : std::string(verdict(file));
  }

  OrderRequest request;
};

TEST_F(DraftingTest, OrdersDraftedInOneSecondFollowEachOther) {
  const order::OrderFile first = draft().value();
  const order::Order suspension = order::parse_order(first.payload).value();
  EXPECT_EQ(suspension.until, world().now + world().charter().bounds.notice + hours(12));
  ASSERT_EQ(verdict(sign_and_submit(first, {"owner", "regulator-a"})), "ok");

  request.kind = order::OrderKind::resume;
  const order::OrderFile second = draft().value();
  EXPECT_EQ(order::parse_order(second.payload)->issued, suspension.issued + seconds(1));
  EXPECT_EQ(verdict(sign_and_submit(second, {"owner", "regulator-a"})), "ok");
}

TEST_F(DraftingTest, NamesTheOptionThatIsWrong) {
  request.duration.reset();
  EXPECT_EQ(refused_option(), "--for");
  request.reason.clear();
  EXPECT_EQ(refused_option(), "--reason");
  request.chips.resize(order::targets_max + 1);
  EXPECT_EQ(refused_option(), "--gpu");
  request.until = world().now + days(30);
  EXPECT_EQ(refused_option(), "--until");
  request.kind = order::OrderKind::policy;
  EXPECT_EQ(refused_option(), "--until") << "the charter is of the first edition";
}

TEST_F(DraftingTest, NeverReleasesTheWholeFleet) {
  request.kind = order::OrderKind::release;
  EXPECT_EQ(refused_option(), "ok");
  request.chips.clear();
  EXPECT_EQ(refused_option(), "--gpu");
}

}  // namespace

}  // namespace daymark::client
