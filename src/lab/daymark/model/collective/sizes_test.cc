#include "daymark/model/collective/sizes.h"

#include <gtest/gtest.h>

namespace daymark::collective {
namespace {

TEST(Sizes, ParsesDecimalAndBinaryUnits) {
  EXPECT_EQ(parse_size("1GiB").value(), 0x1p30);
  EXPECT_EQ(parse_size("1g").value(), 0x1p30);
  EXPECT_EQ(parse_size("8 MB").value(), 8e6);
  EXPECT_EQ(parse_size("1e9").value(), 1e9);
  for (const char* text : {"", "0", "-1", "nan", "1 pages", "1025TiB"})
    EXPECT_FALSE(parse_size(text)) << text;
}

TEST(Sizes, CoversOneKibibyteToSixteenGibibytes) {
  fabric::Fabric net;
  net.chips = net.domain = 8;
  net.scale_up = {450, 1};
  const std::vector<SizedTime> times = times_of_all_sizes(net, {}).value();
  ASSERT_EQ(times.size(), 25U);
  EXPECT_EQ(times.front().bytes, 1024);
  EXPECT_EQ(times.back().time.time_s, time_of(net, {.bytes = 0x1p34})->time_s);
}

}  // namespace
}  // namespace daymark::collective
