#include <cmath>

#include <gtest/gtest.h>

#include "daymark/report/inert_svg.h"
#include "daymark/report/plot.h"

namespace daymark::report {
namespace {

TEST(Bars, AreAsLongAsTheirValues) {
  const BarChart chart{"Power", "kW", {"one"}, {{"a", {100}}, {"b", {50}}, {"c", {0}}}};
  const std::string svg = bars_svg(chart);
  EXPECT_TRUE(is_inert_svg(svg));
  // 760 pixels less two margins of 24 and the room for values.
  EXPECT_TRUE(svg.contains(R"(width="602.0" height="16.0")"));
  EXPECT_TRUE(svg.contains(R"(width="301.0" height="16.0")"));
  EXPECT_TRUE(svg.contains(">100</text>") && svg.contains(">50</text>") && svg.contains(">0<"));
  EXPECT_FALSE(svg.contains("unknown"));
}

TEST(Bars, SayWhatIsUnknown) {
  const std::string svg = bars_svg({"", "", {"x"}, {{"a", {std::nan("")}}, {"b", {-3}}}});
  EXPECT_TRUE(svg.contains("unknown"));
  EXPECT_TRUE(svg.contains(">-3</text>"));
  EXPECT_FALSE(svg.contains("nan"));
  EXPECT_TRUE(is_inert_svg(svg));
  EXPECT_TRUE(is_inert_svg(bars_svg({})));
}

}  // namespace
}  // namespace daymark::report
