#include "daymark/inventory/compute/arithmetic.h"

#include <gtest/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"

namespace daymark::compute {
namespace {

TEST(Arithmetic, FoldsEveryBit) {
  EXPECT_EQ(fold(0), 0);
  EXPECT_EQ(fold(1), static_cast<std::int8_t>(0x9E));
  EXPECT_EQ(fold(-1), 0x61);
  EXPECT_EQ(fold(1'000'003), static_cast<std::int8_t>(1'000'003U * 0x9E3779B1U >> 24U));
}

TEST(Arithmetic, ExpandsInBlocks) {
  const Digest number{{5}};
  const Row long_row = expand(number, 70);
  ASSERT_EQ(long_row.size(), 70U);
  const Row shorter = expand(number, 40);
  EXPECT_TRUE(std::equal(shorter.begin(), shorter.end(), long_row.begin()));
  EXPECT_NE(Row(long_row.begin(), long_row.begin() + 32),
            Row(long_row.begin() + 32, long_row.begin() + 64));
}

TEST(Arithmetic, SumsOfTheLargestSideFit) {
  const Row lowest(65'536, -128);
  std::int64_t sum = 0;
  for (const std::int8_t one : lowest)
    sum += std::int64_t{one} * one;
  EXPECT_LE(sum, std::numeric_limits<std::int32_t>::max());
}

TEST(Arithmetic, ATagIsEightSums) {
  const Row row{1, -2};
  Row keys(2 * tag_width, 0);
  keys[0] = 3;
  keys[tag_width] = 5;
  keys[tag_width - 1] = -128;
  const Tag tag = tag_of(row, keys);
  EXPECT_EQ(tag.front(), 3 - 10);
  EXPECT_EQ(tag.back(), -128);
  EXPECT_EQ(to_hex(bytes_of_tag(tag)).substr(0, 8), "f9ffffff") << "little-endian";
}

}  // namespace
}  // namespace daymark::compute
