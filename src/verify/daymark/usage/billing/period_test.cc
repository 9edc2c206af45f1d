#include "daymark/usage/billing/period.h"

#include <gtest/gtest.h>

#include "daymark/base/time.h"

namespace daymark::billing {
namespace {

ZoneOffset changing_at(const char* time, Millis before, Millis after) {
  return [change = from_rfc3339(time).value(), before, after](UnixMillis at) {
    return at < change ? before : after;
  };
}

TEST(StatementPeriod, MarchInBerlinLacksAnHour) {
  const Period march = period_of(dates_named("2027-03").value(), "Europe/Berlin",
                                 changing_at("2027-03-28T01:00:00Z", hours(1), hours(2)));
  EXPECT_EQ(to_rfc3339(march.range().start), "2027-02-28T23:00:00Z");
  EXPECT_EQ(march.range().length(), hours(743));
  EXPECT_EQ(march.range_of(27).length(), hours(23));
  EXPECT_EQ(march.date_of(30), "2027-03-31");
  EXPECT_TRUE(parse_period(print_period(march)) == march);
}

TEST(StatementPeriod, ADayCanBeginAtOneOClock) {
  const Period day = period_of(dates_named("2027-09-05").value(), "America/Santiago",
                               changing_at("2027-09-05T04:00:00Z", -hours(4), -hours(3)));
  EXPECT_EQ(to_rfc3339(day.range().start), "2027-09-05T04:00:00Z");
  EXPECT_EQ(day.date_of(0), "2027-09-05");
  EXPECT_TRUE(parse_period(print_period(day)));
}

TEST(StatementPeriod, RefusesDatesAndMidnightsThatAreNone) {
  for (const char* const text : {"2027-13", "2027-02-30", "2027-3", "03/2027", "2027-03-01T00", ""})
    EXPECT_FALSE(dates_named(text)) << text;
  Period noon =
      period_of(dates_named("2027-03").value(), "UTC", [](UnixMillis) { return Millis{}; });
  noon.midnights.back().time = noon.midnights.back().time + hours(12);
  EXPECT_FALSE(parse_period(print_period(noon)));
}

}  // namespace
}  // namespace daymark::billing
