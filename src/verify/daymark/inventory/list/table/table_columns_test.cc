#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_testing.h"

namespace daymark::census::table_testing {
namespace {

TEST(TableColumns, FindsTheQuantityUnderOtherNames) {
  for (const char* text :
       {"Item,Received\nL4,5\nA30,2\n", "Item,Q'TY\nL4,7\n", "On hand,Model\n7,L4\n",
        "Item,Ordered,Shipped,Price\nL4,9,7,2100\nPower supply,3,3,80\n",
        "Item,Qty ordered,Qty received\nL4,9,7\n", "型号,库存\nL4,7\n",
        "Model,Qty,First S/N,Last S/N\nL4,7,1793325004401,1793325004407\n"}) {
    EXPECT_EQ(gpus_in(parsed(text)), 7U) << text;
    EXPECT_EQ(warnings_in(parsed(text)), "") << text;
  }
}

TEST(TableColumns, DoesNotTakeOtherNumbersForQuantities) {
  for (const char* text : {"No.,Model,Memory (GB)\n1,L4,24\n2,L4,24\n3,L4,24\n",
                           "Lfd,Model,Unit price\n1,L4,2100\n3,L4,2100\n2,L4,2100\n",
                           "index,name,fan\n0,NVIDIA L4,30\n1,NVIDIA L4,35\n2,NVIDIA L4,30\n"})
    EXPECT_EQ(gpus_in(parsed(text)), 3U) << text;
}

TEST(TableColumns, NamesTheCauseOfARefusal) {
  const std::pair<const char*, Errc> tables[] = {
      {"Model,Allocated\nL4,12\n", errc::census_readings},
      {"Model,Qty planned,Qty booked\nL4,12,9\n", errc::census_readings},
      {"Region,L4,A30\nEast,12,9\n", errc::census_count_column},
      {"Model,GPUs,Qty\nL4,8,3\n", errc::census_readings},
      {"timestamp,name\n10:00,NVIDIA L4\n10:01,NVIDIA L4\n", errc::census_samples},
      {"timestamp,name,utilization.gpu [%]\n10:00,NVIDIA L4,90 %\n", errc::census_samples},
      {"Model,Serial to,Serial from\nL4,1793325004407,1793325004401\n", errc::census_range}};
  for (const auto& [text, code] : tables)
    EXPECT_EQ(refused(text).error.code, code) << text;
  EXPECT_EQ(refused(tables[6].first, {.serial_columns = {"Serial from", "Serial to"}}).error.code,
            errc::census_range);
  EXPECT_EQ(gpus_in(parsed(tables[0].first, {.count_column = "Allocated"})), 12U);
  // The header is 序列号,机房 in GB18030.
  EXPECT_EQ(refused("\xD0\xF2\xC1\xD0\xBA\xC5,\xBB\xFA\xB7\xBF\n1793325004401,L4\n",
                    {.encoding = "latin1"})
                .error.code,
            errc::census_encoding);
}

TEST(TableColumns, ANamedQuantityCountsWhatTheRowDescribes) {
  EXPECT_EQ(gpus_in(parsed("Item,Qty planned,Qty booked\nServer with 4x L4,5,3\n",
                           {.count_column = "Qty booked"})),
            12U);
}

TEST(TableColumns, CountsTheLatestStateOfTheHosts) {
  const ParsedList read =
      parsed("Date,Node,GPUs\n2025-04-30,a,4\n2025-04-30,b,2\n2025-03-31,a,4\n2025-03-31,b,1\n");
  EXPECT_EQ(gpus_in(read), 6U);
  EXPECT_EQ(warnings_in(read), "");
  EXPECT_EQ(gpus_in(parsed("Date,Node,GPUs\n2025-04-30,a,4\n2025-03-31,b,1\n")), 5U);
}

TEST(TableColumns, ReportsAFailureOfNvidiaSmiAmongRows) {
  const std::string failure = "Failed to initialize NVML: Unknown Error\n";
  const std::string rows = "name, serial\nNVIDIA L4, 1793325004401\n";
  for (const std::string& text : {failure + rows, rows + failure}) {
    EXPECT_EQ(gpus_in(parsed(text)), 1U) << text;
    EXPECT_EQ(parsed(text).summary.rows_skipped(SkipReason::damaged), 1U) << text;
  }
  EXPECT_EQ(refused(failure).error.code, errc::census_smi_text);
}

TEST(TableColumns, DoesNotAddUpSnapshotsWithoutHosts) {
  for (const char* text :
       {"Month,Model,GPUs\n2025-03,L4,4\n2025-04,L4,6\n2025-04,A30,1\n2025-04,L40,1\n",
        "Month,Site,Model,Qty\nMar,East,L4,4\n,West,L4,2\nApr,East,L4,4\n,West,L4,2\n",
        "Period,Team,GPUs,Hours,Notes\nQ1,a,4,90 h,\nQ2,a,4,75 h,idle\n",
        "Snapshot date,Model\n2025-03-31,L4\n2025-04-30,L4\n",
        "月份,型号,数量\n3月,L4,4\n4月,L4,4\n",
        "March 2025\nModel,Qty\nL4,4\n\nApril 2025\nModel,Qty\nL4,4\n",
        "timestamp,Model,GPUs\n10:00,L4,4\n11:00,L4,4\n",
        "Year,Month,Host,GPUs\n2024,3,,4\n2025,3,,4\n"}) {
    const Errc code = refused(text).error.code;
    EXPECT_TRUE(code == errc::census_readings || code == errc::census_dates) << text;
  }
}

TEST(TableColumns, AddsUpDeliveriesAndDifferentGpus) {
  for (const char* text : {"Delivery date,Model,Qty\n2025-03-02,L4,1\n2025-04-09,L4,1\n",
                           "Date,PO,Model,Qty\n2025-03-02,71,L4,1\n2025-04-09,72,L4,1\n",
                           "Date,Model,Qty\n2025-03-02,L4,1\n2025-04-09,A30,1\n",
                           "Month,Model,Qty\n2025-03,L4,1\n2025-03,L4,1\n",
                           "Date,Model,Tag\n2025-03-02,L4,A1\n2025-04-09,L4,A2\n"})
    EXPECT_EQ(gpus_in(parsed(text)), 2U) << text;
}

TEST(TableColumns, AnOptionDecidesAboutDates) {
  const std::string text = "Month,Model,GPUs\n2025-04,L4,6\n2025-03,L4,4\n2025-04,A30,1\n";
  EXPECT_EQ(gpus_in(parsed(text, {.date_column = "month"})), 7U);
  EXPECT_EQ(gpus_in(parsed(text, {.date_column = "none"})), 11U);
  EXPECT_TRUE(refused(text, {.date_column = "Day"}).detail.starts_with("there is no column Day"));
  EXPECT_EQ(gpus_in(parsed("Month,Model\n2025-03,L4\n2025-04,L4\n2025-04,L4\n",
                           {.date_column = "Month"})),
            2U);
  for (const char* dates :
       {"Mar 2025,4\nApril 2025,6\n", "2 Jan 2026,6\n31 Dec 2025,4\n", "Q4 2025,4\nQ1 2026,6\n"})
    EXPECT_EQ(gpus_in(parsed(std::string("Date,Total GPUs\n") + dates)), 6U) << dates;
  EXPECT_EQ(refused("Month,Total GPUs\nDec,4\nJan,6\n").error.code, errc::census_dates);
}

TEST(TableColumns, WarnsIfTheLatestDateLeavesOutATeam) {
  const std::string rows = "\n2025-03-02,a,L4,4\n2025-04-09,b,L4,6\n";
  const ReadOptions latest{.date_column = "Date"};
  EXPECT_EQ(warnings_in(parsed("Date,Team,Model,Qty" + rows)), "");
  EXPECT_TRUE(
      warnings_in(parsed("Date,Team,Model,Qty" + rows, latest)).contains("earlier_date_only"));
  EXPECT_EQ(warnings_in(parsed("Date,Counted by,Model,Qty" + rows, latest)), "");
}

TEST(TableColumns, StopsIfRowsRecurForDatesInAnyColumnOrHeading) {
  for (const char* text : {"Checked,Model,Qty\n2025-03,L4,4\n2025-04,L4,4\n",
                           "Stand;Model;Qty\n31.03.25;L4;4\n30.04.25;L4;4\n",
                           "Cycle,Model,Qty\nQ1 2025,L4,4\nQ2 2025,L4,4\n",
                           "清点月份,型号,数量\n2025年3月,L4,4\n2025年4月,L4,4\n",
                           "Month,Model,Qty,Counted by\n2025-03,L4,4,day\n2025-04,L4,4,night\n",
                           "Date,PO,Model,Qty\n2025-03-31,71,L4,4\n2025-04-30,71,L4,4\n",
                           "Month,Model,Qty\n3,L4,2\n4,L4,2\n4,A30,2\n4,A40,1\n4,L40,1\n",
                           "Model,Qty\nL4,4\n\nCounted in April 2025\nModel,Qty\nL4,4\n"}) {
    EXPECT_TRUE(totals_in(text).starts_with("8?")) << text;
    EXPECT_EQ(totals_in(text, {.date_column = "none"}), "8") << text;
  }
  const char* const hosts = "As of,Host,GPUs\n2025-03-31,a,4\n2025-04-30,a,4\n";
  EXPECT_EQ(totals_in(hosts), "4");
  EXPECT_EQ(totals_in(hosts, {.date_column = "none"}), "8");
}

TEST(TableColumns, DoesNotTakeDeliveriesOrPricesForSnapshots) {
  for (const char* text : {"Purchased on,Model,Qty\n2025-03-02,L4,1\n2025-04-09,L4,1\n",
                           "Date,PO,Model,Qty\n2025-03-02,71,L4,1\n2025-04-09,72,L4,1\n",
                           "Date,Model,Tag\n2025-03-02,L4,A1\n2025-04-09,L4,A2\n",
                           "Checked,Host,Model,Qty\n2025-03-02,a,L4,1\n2025-04-09,b,L4,1\n",
                           "Model,Qty,Lease end\nL4,1,2027-03-02\nL4,1,2028-04-09\n",
                           "Model,Qty,Price\nL4,1,2050\nL4,1,2099\n"})
    EXPECT_EQ(warnings_in(parsed(text)), "") << text;
}

TEST(TableColumns, DoesNotDropTotalsThatMayAddUp) {
  for (const char* text : {"Delivery date,Model,Total GPUs\n2025-03-02,L4,2\n2025-04-09,L4,4\n",
                           "Date,PO,Total GPUs\n2025-03-02,71,2\n2025-04-09,72,4\n",
                           "Date,Site,Total GPUs\n2025-03-02,East,2\n2025-04-09,West,4\n",
                           "Date,Model,Total GPUs\n2025-03-02,A30,2\n2025-04-09,L4,4\n"}) {
    EXPECT_EQ(totals_in(text), "6") << text;
    EXPECT_EQ(gpus_in(parsed(text, {.date_column = "none"})), 6U) << text;
  }
  const ParsedList read = parsed(
      "Date,Site,Model,Qty\n2025-03-30,East,L4,2\n2025-03-31,West,L4,4\n", {.date_column = "Date"});
  EXPECT_EQ(gpus_in(read), 4U);
  EXPECT_TRUE(warnings_in(read).contains("earlier_date_only"));
  EXPECT_EQ(gpus_in(parsed("Date,North DC,Total\n2025-03-02,2,2\n2025-04-09,4,6\n")), 6U);
}

}  // namespace
}  // namespace daymark::census::table_testing
