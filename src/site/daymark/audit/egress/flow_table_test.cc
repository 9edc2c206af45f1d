#include "daymark/audit/egress/flow_table.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace daymark::egress {
namespace {

Flow flow(std::uint16_t port, std::uint64_t bytes, std::int64_t time = 0) {
  return {{"p", "", "/", {{192, 0, 2, 1}, false}, port, 6, false},
          {bytes, 1},
          UnixMillis{time},
          UnixMillis{time}};
}

TEST(FlowTable, MergesEqualKeys) {
  FlowTable table;
  table.add(flow(1, 10, 5));
  table.add(flow(2, 100, 6));
  table.add(flow(1, 10, 7));
  const auto flows = table.flows();
  ASSERT_EQ(flows.size(), 2U);
  EXPECT_EQ(flows[0].key.port, 2);
  EXPECT_EQ(flows[1].sum, (Sum{20, 2}));
  EXPECT_EQ(flows[1].first, UnixMillis{5});
  EXPECT_EQ(flows[1].last, UnixMillis{7});
}

TEST(FlowTable, SmallFlowsDoNotHideALargeOne) {
  FlowTable table(16);
  table.add(flow(1, 1'000'000));
  for (std::uint16_t port = 2; port < 10'000; ++port)
    table.add(flow(port, 60));
  const auto flows = table.flows();
  EXPECT_LE(flows.size(), 16U);
  EXPECT_EQ(flows[0].key.port, 1);
}

RC_GTEST_PROP(FlowTable, LosesNoByte, ()) {
  const auto sizes =
      *rc::gen::container<std::vector<std::uint16_t>>(rc::gen::arbitrary<std::uint16_t>());
  FlowTable table(8);
  Sum expected;
  for (const std::uint16_t size : sizes) {
    const auto port = *rc::gen::inRange<std::uint16_t>(0, 40);
    table.add(flow(port, size));
    expected += {size, 1};
  }
  Sum found = table.take_small();
  for (const Flow& one : table.flows())
    found += one.sum;
  RC_ASSERT(found == expected);
  RC_ASSERT(table.flows().size() <= 8U);
}

}  // namespace
}  // namespace daymark::egress
