// The assertions of cmake/unit_pch_macros.h behave as GoogleTest's own do. With g++, this file
// tests the originals. Its own checks use only macros that are never replaced.
#include <optional>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>

namespace {

class AssertionFixture : public ::testing::Test {
 protected:
  void SetUp() override { steps_ = "set-up"; }

  void TearDown() override { EXPECT_THAT(steps_, "set-up, body"); }

  std::string steps_;
};

TEST_F(AssertionFixture, RunsTheBodyBetweenSetUpAndTearDown) {
  steps_ += ", body";
}

TEST(Assertions, ReportFailuresWithValuesAndDetails) {
  EXPECT_NONFATAL_FAILURE(EXPECT_EQ(6 * 7, 1), "42");
  EXPECT_NONFATAL_FAILURE(EXPECT_EQ("a", std::string(3, 'b')), "bbb");
  EXPECT_NONFATAL_FAILURE(EXPECT_TRUE(std::optional<int>()) << "row " << 7, "row 7");
  EXPECT_NONFATAL_FAILURE(EXPECT_FALSE(std::optional(0)), "optional(0)");
  EXPECT_NONFATAL_FAILURE(EXPECT_TRUE(::testing::AssertionFailure() << 6 * 7), "42");
}

// EXPECT_FATAL_FAILURE accepts exactly one failure, so FAIL() must not be reached.
TEST(Assertions, FatalFailuresReturn) {
  EXPECT_FATAL_FAILURE(ASSERT_EQ(6 * 7, 1); FAIL(), "42");
  EXPECT_FATAL_FAILURE(ASSERT_TRUE(1 > 2); FAIL(), "1 > 2");
  EXPECT_FATAL_FAILURE(ASSERT_FALSE(1 < 2); FAIL(), "1 < 2");
}

TEST(Assertions, EvaluateOperandsOnceAndDetailsOnlyOnFailure) {
  int calls = 0;
  [&] {
    EXPECT_EQ(++calls, 1) << ++calls;
    ASSERT_EQ(2, ++calls) << ++calls;
    ASSERT_TRUE(++calls == 3);
    ASSERT_FALSE(++calls == 3);
    ++calls;
  }();
  EXPECT_THAT(calls, 5);
}

// The CTest entry assertions_fail runs this, and requires the failure.
TEST(Assertions, DeliberateFailure) {
  EXPECT_EQ(1 + 1, 3);
}

}  // namespace
