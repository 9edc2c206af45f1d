// Follows lists of servers with GPU counts from the table to the result.
#include <gtest/gtest.h>

#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/inventory_list.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::stocktake::testing {
namespace {

/// "SERVER:S1 H20" for each row.
std::vector<std::string> rows_in_papers(std::string_view text) {
  const auto list = parse_shipping_list(text, "papers");
  if (!list) return {std::string(entry_of(list.error().error.code).name)};
  std::vector<std::string> out;
  for (const ExpectedAccelerator& one : list->accelerators)
    out.push_back(one.serial + " " + one.model);
  return out;
}

TEST(Servers, CommonTableLayoutsAreRead) {
  const std::vector<std::string> two(2, "SERVER:S1 H20");
  for (const char* text :
       {"Server S/N,GPU count,Model\ns-1,2,H20\n",
        "Delivery note\n\nChassis serial;Model;GPU model;GPUs\nS1;SYS-821;H20;2.0\nTotal;;;2\n",
        "Serial Number,Number of GPUs\nS1,2 x H20\nS2,0\n",
        "Service Tag,GPUs per server,GPU type\nS1,2,H20\n",
        "GPU server serial,GPU qty,Product\nS1,2,H20\n",
        "服务器序列号,GPU数量,型号\nS1,２卡,H20\n"})
    EXPECT_EQ(rows_in_papers(text), two) << text;
}

TEST(Servers, SerialsOfAcceleratorsComeFirst) {
  for (const char* text :
       {"Server S/N,GPU count,GPU serial\nS1,2,A1\n", "Server S/N,GPU count,Serial\nS1,2,A1\n"})
    EXPECT_EQ(rows_in_papers(text), std::vector<std::string>{"A1 "}) << text;
}

TEST(Servers, ACountThatIsUnclearIsRefused) {
  for (const char* count : {"", "eight", "65", "-1", "2.5", "4-8"}) {
    EXPECT_EQ(rows_in_papers(std::string("Server S/N,GPUs\nS1,") + count + "\n").front(),
              "shipping_count")
        << count;
  }
  EXPECT_EQ(rows_in_papers("Server S/N,Quantity\nS1,1\n").front(), "shipping_column");
}

TEST(Servers, OnlyAServerOnTwoLinesIsDoubled) {
  const InventoryList list =
      parse_shipping_list("Server S/N,GPUs\nS1,8\nS2,8\nS2,8\n", "papers").value();
  ASSERT_EQ(list.doubled.size(), 1U);
  EXPECT_EQ(list.doubled[0].serial, "S2");
  EXPECT_EQ(list.doubled[0].lines, (std::vector<std::uint64_t>{3, 4}));
}

class ServersInAStocktake : public ::testing::Test {
 protected:
  void answer(const std::string& host, const std::string& chassis,
              const std::vector<std::string>& serials) {
    TestHost one{host, {}, devices_of(serials)};
    one.chassis = {"Default string", chassis};
    take_.answer(one);
  }

  Stocktake take_{std::vector<std::string>{"SERVER:S1", "SERVER:S1", "SERVER:S2", "SERVER:S2"}};
};

TEST_F(ServersInAStocktake, AreMatchedByChassisSerial) {
  answer("n1", "s-1", {"A1", "A2"});
  EXPECT_TRUE(to_text(take_.judge()).contains("server S2, 2 GPUs: No accepted answer with"));
  answer("n2", "S2", {"B1", "B2"});
  EXPECT_TRUE(is_complete(take_.judge()));
  EXPECT_EQ(find(take_.judge(), "B1").chassis, "S2");
}

TEST_F(ServersInAStocktake, ASurplusInOneDoesNotMakeUpForAnother) {
  answer("n1", "S1", {"A1", "A2", "A3"});
  answer("n2", "S2", {"B1"});
  const StocktakeResult out = take_.judge();
  EXPECT_EQ(basis_of(out).shown(), 3U);
  EXPECT_EQ(told(out, "A3"), "unexpected stocktake_server_over: S1");
  EXPECT_EQ(told(out, ""), "missing stocktake_server_short: 1 / 2");
}

TEST_F(ServersInAStocktake, TwoHostsCannotFillOneServer) {
  answer("n1", "S1", {"A1"});
  answer("n2", "S1", {"B1"});
  answer("n3", "S3", {"SERVER:S2"});
  const StocktakeResult out = take_.judge();
  EXPECT_EQ(told(out, "A1"), "twice stocktake_chassis_twice: n2");
  EXPECT_EQ(basis_of(out).shown(), 0U);
}

}  // namespace
}  // namespace daymark::stocktake::testing
