#include "daymark/usage/billing/price_list.h"

#include <gtest/gtest.h>

namespace daymark::billing {
namespace {

std::string price_problem(const std::string& rows, std::string_view model = "H100") {
  const Outcome<PriceList> list = PriceList::parse("model,price,currency\n" + rows, "prices.csv");
  if (!list) return list.error().detail;
  const Outcome<double> price = list->price_of(model);
  return price ? "none" : price.error().detail;
}

TEST(PriceList, IsReadAsPeopleSaveIt) {
  using namespace std::string_literals;
  std::string utf16 = "\xFF\xFE";
  for (const char letter : "model\tprice\tcurrency\r\nH100\t2.4\tEUR\r\n"s)
    utf16 += {letter, '\0'};
  for (const std::string& text :
       {"model,price,currency\nH100,2.40,EUR"s, utf16,
        "\xEF\xBB\xBFPrices for 2027\r\n\r\nCurrency;GPU model;Price;Remark\r\n\r\n"
        "eur;h100;2,40;new\r\n"s,
        "model;price;currency\nH100;2,40\u00a0€;EUR\n"s, "model,price,currency\nH100,€2.40,EUR\n"s,
        "model,price,currency\nＨ１００,２．４０,ＥＵＲ\n"s,
        "型号,单价,币种\nNVIDIA H100,2.4 EUR,EUR\n"s}) {
    const Outcome<PriceList> list = PriceList::parse(text, "prices.csv");
    ASSERT_TRUE(list) << text << list.error().detail;
    EXPECT_EQ(list->price_of("NVIDIA H100 80GB HBM3").value_or(0), 2.4) << text;
    EXPECT_EQ(list->currency(), "EUR");
  }
}

TEST(PriceList, TheEntryWithTheMostWordsApplies) {
  const PriceList list =
      PriceList::parse("model,price,currency\n*,1,USD\nH100 PCIe,3,USD\nH100,4,USD\nH20,2,USD\n",
                       "p")
          .value();
  EXPECT_EQ(list.price_of("NVIDIA H100 PCIe").value(), 3);
  EXPECT_EQ(list.price_of("NVIDIA H100-SXM5").value(), 4);
  EXPECT_EQ(list.price_of("NVIDIA H200").value(), 1);
}

TEST(PriceList, AnErrorNamesTheEntry) {
  const std::map<std::string, std::string> cases{
      {"H100,2,EUR\nL40S,free,EUR\n", "line 3 (L40S): the price \"free\""},
      {"H100,-2,EUR\n", "line 2 (H100): the price"},
      {"H100,$2,EUR\n", "\"$2\" is not an amount from 0 to a billion EUR"},
      {"H100,\"$1,500\",USD\n", "thousands or decimals"},
      {"H100,\"1,500\",JPY\n", "thousands or decimals"},
      {"H100,2,Euro\n", "line 2 (H100): the currency \"Euro\""},
      {"H100,2,EUR\nL40S,1,USD\n", "line 3 (L40S): the currency is USD"},
      {"H100,2,EUR\nh100,3,EUR\n", "line 3 (h100): line 2 has another price"},
      {",2,EUR\n", "line 2 (): the row names no model"},
      {"", "no prices"},
      {"L40S,1,EUR\n", "no price for the model \"H100\""}};
  for (const auto& [rows, expected] : cases)
    EXPECT_TRUE(price_problem(rows).contains(expected)) << price_problem(rows);
  EXPECT_TRUE(price_problem("H100,2,EUR\nPCIe,1,EUR\n", "H100 PCIe")
                  .contains("lines 2 (H100) and 3 (PCIe)"));
}

}  // namespace
}  // namespace daymark::billing
