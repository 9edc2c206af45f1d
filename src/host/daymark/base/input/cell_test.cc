#include <gtest/gtest.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/time.h"

namespace daymark {
namespace {

/// Berlin's offsets in 2026.
Millis offset_of_berlin(UnixMillis time) {
  const bool is_summer =
      time >= *from_rfc3339("2026-03-29T01:00:00Z") && time < *from_rfc3339("2026-10-25T01:00:00Z");
  return hours(is_summer ? 2 : 1);
}

std::vector<std::string> times_in_utc(std::initializer_list<const char*> cells,
                                      TimeParser& parser) {
  std::vector<Millis> times;
  for (const char* cell : cells)
    times.push_back(parser.read(cell).value());
  std::vector<std::string> out;
  out.reserve(times.size());
  for (const Millis time : times)
    out.push_back(to_rfc3339(UnixMillis{} + time + parser.correction()));
  return out;
}

TEST(CellTime, TheRepeatedHourFollowsThePreviousTime) {
  TimeParser parser(offset_of_berlin);
  EXPECT_EQ(times_in_utc({"2026-10-25 02:10", "2026-10-25 02:35", "2026-10-25 02:59",
                          "2026-10-25 02:01", "2026-10-25 03:00", "2026-10-25 03:00+08:00"},
                         parser),
            (std::vector<std::string>{"2026-10-25T00:10:00Z", "2026-10-25T00:35:00Z",
                                      "2026-10-25T00:59:00Z", "2026-10-25T01:01:00Z",
                                      "2026-10-25T02:00:00Z", "2026-10-24T19:00:00Z"}));
  EXPECT_FALSE(parser.gaps().zone);
}

TEST(CellTime, ALaterDateSettlesTheOrderOfDayAndMonth) {
  TimeParser parser(offset_of_berlin);
  EXPECT_EQ(times_in_utc({"01/07/2026 23:59", "02/07/2026 00:01"}, parser),
            (std::vector<std::string>{"2026-07-01T21:59:00Z", "2026-07-01T22:01:00Z"}));
  EXPECT_FALSE(parser.gaps().order);
  TimeParser unsettled;
  ASSERT_TRUE(unsettled.read("01/07/2026 23:59 CST"));
  EXPECT_TRUE(unsettled.gaps().order && unsettled.gaps().zone_name && !unsettled.gaps().date);
  EXPECT_FALSE(unsettled.read("03/09/2026 10:00"));
}

TEST(CellTime, ReadsPeriods) {
  for (const char* cell : {"2026-04", "04/2026", "April 2026", "Q2 2026", "2026年4月", "1.4.26",
                           "1 Apr 2026", "01/04/2026"}) {
    EXPECT_EQ(to_rfc3339(UnixMillis{} + read_date(cell, true).value().start),
              "2026-04-01T00:00:00Z");
  }
  for (const char* cell : {"Apr", "4月", "Q2"})
    EXPECT_FALSE(read_date(cell, true).value().has_year) << cell;
  for (const char* cell : {"", "2026", "20260401", "4", "1.5", "H100", "2026-13", "10.0.0.1"})
    EXPECT_FALSE(read_date(cell, true)) << cell;
}

TEST(CellNumber, ReadsCounts) {
  for (const char* cell : {"1024", "1,024", "1.024", "1 024", "1024.0", "1,024.00", "1.024E+03"})
    EXPECT_EQ(read_whole_number(cell), 1024U) << cell;
  for (const char* cell : {"", "8.000", "1.5", "-1", "8 GB", "nan", "1e300"})
    EXPECT_FALSE(read_whole_number(cell)) << cell;
}

TEST(CellNumber, TheUsualSizeSettlesAMark) {
  const auto watts = [](const char* cell) {
    return NumberParser(';').measure(cell, {Dimension::power, 1, 100}).value;
  };
  EXPECT_DOUBLE_EQ(watts("2,550"), 2550);
  EXPECT_DOUBLE_EQ(watts("2,550 kW"), 2550);
  EXPECT_DOUBLE_EQ(watts("450,125"), 450.125);
  EXPECT_EQ(NumberParser().measure("400 J", {Dimension::power}).kind, CellKind::wrong);
}

TEST(CellWords, ValuesAreNeitherMissingNorTotals) {
  for (const char* cell : {"0", "-1", "nano", "[1-4]", "n|a", "Total Energies", "summit"})
    EXPECT_FALSE(is_missing_value(cell) || is_total_label(cell)) << cell;
}

}  // namespace
}  // namespace daymark
