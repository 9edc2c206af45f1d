#include "daymark/authority/client/several_authorities.h"

#include <gtest/gtest.h>

#include "daymark/net/errors.h"
#include "daymark/order/order_testing.h"

namespace daymark::authority {
namespace {

/// Has one order and one leaf, and takes whatever is posted; or doesn't answer at all.
class FixedAuthority final : public ChipServices {
 public:
  Outcome<std::vector<governor::OrderParts>> feed(const ChipId&, std::uint64_t,
                                                  std::uint64_t) const override {
    return answer(std::vector{order});
  }

  Outcome<std::vector<AppealParts>> appeals(const Digest&) const override {
    return answer(std::vector{AppealParts{{1}, "proof"}});
  }

  Outcome<std::optional<governor::LeafParts>> leaf(const ChipId&) const override {
    order::Leaf content = order::testing::licence_for(order::testing::World::chip(1), {},
                                                      order::testing::world_start, days(1));
    content.id = licence;
    governor::LeafParts out;
    out.leaf = order::testing::encoded(content);
    return answer(std::optional(out));
  }

  Outcome<void> post_renewal(ByteView) const override { return take(); }

  Outcome<void> post_receipt(ByteView) const override { return take(); }

  Outcome<std::string> post_attestation(ByteView) const override { return answer(name); }

  Outcome<void> post_ranging(const ChipId&, const std::vector<std::vector<Byte>>&) const override {
    return take();
  }

  std::string name;
  bool silent = false;
  governor::OrderParts order;
  std::uint64_t licence = 0;
  mutable int posted = 0;

 private:
  template <class T>
  Outcome<T> answer(T value) const {
    if (silent) return refuse(errc::net_timeout, name);
    return value;
  }

  Outcome<void> take() const {
    if (silent) return refuse(errc::net_timeout, name);
    ++posted;
    return {};
  }
};

class SeveralAuthoritiesTest : public ::testing::Test {
 protected:
  SeveralAuthoritiesTest() {
    first.name = "first";
    first.order.envelope = {1};
    first.licence = 4;
    second.name = "second";
    second.order.envelope = {2};
    second.licence = 5;
  }

  FixedAuthority first;
  FixedAuthority second;
  SeveralAuthorities both{{&first, &second}};
};

TEST_F(SeveralAuthoritiesTest, AsksAllAndNamesEachOrderOnce) {
  EXPECT_EQ(both.orders_for({}, {})->size(), 2U);
  second.order = first.order;
  second.order.proof = "proof";
  const auto merged = both.orders_for({}, {});
  ASSERT_EQ(merged->size(), 1U);
  EXPECT_EQ(merged->front().proof, "proof");
  EXPECT_EQ(both.feed({}, 0, 0)->size(), 1U);
  EXPECT_EQ(both.appeals({})->size(), 1U);
}

TEST_F(SeveralAuthoritiesTest, TheNewestLicenceCounts) {
  const auto newest = both.leaf({});
  ASSERT_TRUE(newest && *newest);
  EXPECT_EQ(order::parse_leaf((*newest)->leaf)->id, 5U);
}

TEST_F(SeveralAuthoritiesTest, OneIsEnough) {
  first.silent = true;
  EXPECT_EQ(both.orders_for({}, {})->front().envelope, second.order.envelope);
  EXPECT_TRUE(both.post_renewal({}));
  EXPECT_TRUE(both.post_receipt({}));
  EXPECT_TRUE(both.post_ranging({}, {}));
  EXPECT_EQ(second.posted, 3);
  EXPECT_EQ(both.post_attestation({}).value_or(""), "second");
}

TEST_F(SeveralAuthoritiesTest, TheFirstFailureIsToldWhereNoneAnswers) {
  first.silent = second.silent = true;
  for (const auto& failure : {both.leaf({}).error(), both.orders_for({}, {}).error(),
                              both.post_renewal({}).error(), both.post_attestation({}).error()}) {
    EXPECT_EQ(failure.error.code, errc::net_timeout);
    EXPECT_EQ(failure.subject, "first");
  }
}

}  // namespace
}  // namespace daymark::authority
