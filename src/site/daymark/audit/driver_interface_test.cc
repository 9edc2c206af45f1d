#include "daymark/audit/driver_interface.h"

#include <gtest/gtest.h>

#include "daymark/audit/errors.h"
#include "daymark/base/file.h"

namespace daymark::audit {
namespace {

const std::string three_releases =
    "kind,number,name,1.9,1.10,2.0\n"
    "control,0x1,reset,admin,admin,any+fw\n"
    "call,1,OLD,yes,,\n"
    "call,1,NEW,,yes,yes\n";

Outcome<DriverInterface> summary_of(const InstalledDriver& driver, const std::string& since = "") {
  return summarise_driver(parse_driver_table(three_releases, "table").value(), driver, since);
}

TEST(DriverInterface, CountsTheShippedTable) {
  const std::string file = DAYMARK_SOURCE_DIR "/data/audit/nvidia-driver/interface.csv";
  const auto table = parse_driver_table(read_text(file, driver_table_max).value(), file).value();
  const auto driver = summarise_driver(table, {"595.45.04"}, "590.48.01").value();
  EXPECT_EQ(driver.counts.controls, 1352U);
  EXPECT_EQ(driver.counts.to_firmware, 740U);
  EXPECT_EQ(driver.counts.calls, 229U);
  EXPECT_EQ(driver.counts.events, 41U);
  EXPECT_EQ(driver.added.size(), 64U);
  EXPECT_EQ(driver.removed.size(), 22U);
}

TEST(DriverInterface, ComparesWithThePrecedingOrTheGivenRelease) {
  EXPECT_EQ(summary_of({"2.0"})->since, "1.10");
  EXPECT_EQ(summary_of({"1.9"})->since, "");
  EXPECT_EQ(summary_of({"1.9"}, "2.0")->added.at(0).name, "OLD");
  EXPECT_EQ(summary_of({"2.0"}, "1.1").error().error.code, errc::audit_driver_release);
  const DriverInterface driver = summary_of({"2.0"}, "1.9").value();
  EXPECT_EQ(driver.added.at(0).name, "NEW");
  EXPECT_EQ(driver.removed.at(0).name, "OLD");
  EXPECT_TRUE(to_text(driver, true).contains("reset (admin to any+fw)"));
  EXPECT_FALSE(to_text(driver, false).contains("reset"));
}

TEST(DriverInterface, SaysWhenTheTableMayNotApply) {
  const auto text = [](const InstalledDriver& one) { return to_text(*summary_of(one), false); };
  EXPECT_TRUE(text({}).contains("No NVIDIA driver"));
  EXPECT_TRUE(text({"2.0.1", DriverModule::open}).contains("2.0.1 is not in the table"));
  EXPECT_TRUE(text({"2.0", DriverModule::proprietary}).contains("proprietary kernel module 2.0"));
  EXPECT_TRUE(text({"2.0", DriverModule::unknown}).contains("only if"));
  EXPECT_FALSE(text({"2.0", DriverModule::open}).contains("only if"));
}

TEST(DriverTable, NamesTheLineThatItRefuses) {
  for (const char* row : {"call,2,A,yes", "other,2,A,,,", "call,2,A,any,,", "control,2,A,+fw,,",
                          "call,1,NEW,,,", "call,2,,yes,,", "call,2,A\x1b,yes,,"}) {
    const auto table = parse_driver_table(three_releases + row, "table");
    ASSERT_FALSE(table) << row;
    EXPECT_EQ(table.error().subject, "table:5");
  }
  EXPECT_FALSE(parse_driver_table("", "table"));
  EXPECT_FALSE(parse_driver_table("kind,number,name,2.0,1.0\ncall,1,A,yes,yes", "table"));
}

}  // namespace
}  // namespace daymark::audit
