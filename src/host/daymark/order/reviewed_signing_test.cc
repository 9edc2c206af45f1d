#include "daymark/order/reviewed_signing.h"

#include <gtest/gtest.h>

#include "daymark/order/order_testing.h"

namespace daymark::order {
namespace {

class ReviewedSigning : public ::testing::Test {
 protected:
  /// How many signatures the file has afterwards.
  std::size_t sign(OrderFile file, const Review& review,
                   const std::vector<crypto::Signer*>& keys) const {
    file.signatures.clear();
    const Outcome<void> done = sign_after_review(file, world.charter(), keys, review);
    EXPECT_EQ(done.has_value(), !file.signatures.empty());
    return file.signatures.size();
  }

  testing::World world{1, Edition::second};
  crypto::SecretSigner owner{world.party("owner").key.sign};
  crypto::SecretSigner maker{world.party("maker").key.sign};
};

TEST_F(ReviewedSigning, OnlyTheOrderThatWasShownIsSigned) {
  const OrderFile shown = world.suspend_fleet(days(1));
  const Review review = only_order(parse_order(shown.payload)->hash);
  EXPECT_EQ(sign(shown, review, {&owner, &maker}), 2U);
  EXPECT_EQ(sign(world.suspend_fleet(days(2)), review, {&owner, &maker}), 0U);
}

TEST_F(ReviewedSigning, AnAdmissionSignsOnlyTheEnrolmentOfItsGpu) {
  const testing::Chip chip = testing::World::chip(1);
  const OrderFile enrolment = world.enrol(chip, {});
  const Review review = only_enrolment_of(parse_enrol(enrolment.content)->chip);
  EXPECT_EQ(sign(enrolment, review, {&owner}), 1U);
  EXPECT_EQ(sign(world.enrol(testing::World::chip(2), {}), review, {&owner}), 0U);
  EXPECT_EQ(sign(world.suspend_fleet(days(1)), review, {&owner}), 0U);
}

TEST_F(ReviewedSigning, AKeyThatFailsLeavesTheFileUnchanged) {
  const OrderFile file = world.suspend_fleet(days(1));
  EXPECT_EQ(sign(file, only_order(parse_order(file.payload)->hash), {&owner, &owner}), 0U);
}

}  // namespace
}  // namespace daymark::order
