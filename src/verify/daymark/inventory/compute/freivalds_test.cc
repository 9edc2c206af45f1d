// Freivalds' check against the plain product, and its chance of error against the stated one.
#include "daymark/inventory/compute/freivalds.h"

#include <gtest/gtest.h>

#include "daymark/inventory/compute/compute_testing.h"

namespace daymark::compute {
namespace {

class FreivaldsTest : public ::testing::Test {
 protected:
  Task task = testing::small_task();
  CpuWorker processor{task};
  Row input = expand(Digest{{3}}, task.side);
  ProductRow product = processor.multiply({}, input);
};

TEST_F(FreivaldsTest, AcceptsTheCorrectProduct) {
  crypto::SeededRandom random(1);
  for (int i = 0; i < 20; ++i)
    EXPECT_TRUE(ProductCheck(task.seed, task.side, random).holds(input, product));
}

TEST_F(FreivaldsTest, FindsOneWrongElementWhereverItIs) {
  crypto::SeededRandom random(2);
  const ProductCheck check(task.seed, task.side, random);
  for (std::size_t at = 0; at < product.size(); ++at) {
    for (const std::int32_t by : {1, -1, 1 << 30}) {
      ProductRow wrong = product;
      wrong[at] ^= by;
      EXPECT_FALSE(check.holds(input, wrong)) << at;
    }
  }
  Row other = input;
  other[5] ^= 1;
  EXPECT_FALSE(check.holds(other, product));
}

TEST_F(FreivaldsTest, ErrorRateIsOneOverThePrime) {
  constexpr std::uint64_t prime = 61;
  constexpr int draws = 6100;
  crypto::SeededRandom random(3);
  ProductRow wrong = product;
  wrong[0] += 1;
  wrong[7] -= 5;
  int passed = 0;
  for (int i = 0; i < draws; ++i) {
    const ProductCheck check(task.seed, task.side, random, prime);
    EXPECT_TRUE(check.holds(input, product));
    if (check.holds(input, wrong)) ++passed;
  }
  // 100 are expected; 6 standard deviations are 60.
  EXPECT_GT(passed, 40);
  EXPECT_LT(passed, 160);
}

}  // namespace
}  // namespace daymark::compute
