#include "daymark/report/plot.h"

#include <cmath>
#include <limits>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/report/inert_svg.h"
#include "daymark/report/svg.h"

namespace daymark::report {
namespace {

constexpr double infinity = std::numeric_limits<double>::infinity();

std::size_t count_of(std::string_view text, std::string_view part) {
  std::size_t out = 0;
  for (std::size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1))
    ++out;
  return out;
}

bool has(std::string_view text, std::string_view part) {
  return text.contains(part);
}

Plot plot_of(std::vector<PlotPoint> points) {
  Plot out;
  out.title = "Chips that run";
  out.x.title = "hours";
  out.y.title = "share";
  out.lines.push_back({"closed form", std::move(points), false});
  return out;
}

TEST(Plot, DrawsTheLineBetweenItsAxes) {
  const std::string svg = plot_svg(plot_of({{0, 0}, {50, 100}, {100, 0}}));
  EXPECT_TRUE(is_inert_svg(svg));
  EXPECT_TRUE(has(svg, "Chips that run") && has(svg, "hours") && has(svg, "closed form"));
  std::istringstream path(svg.substr(svg.find("<path d=\"M") + 10));
  Pixel begin;
  Pixel top;
  Pixel end;
  char pen = 0;
  path >> begin.x >> begin.y >> pen >> top.x >> top.y >> end.x >> end.y;
  EXPECT_EQ(begin.y, end.y);
  EXPECT_NEAR(top.x, (begin.x + end.x) / 2, 0.1);
  // On the line of the highest number, and the ends on the axis.
  for (const Pixel& corner : {begin, top})
    EXPECT_TRUE(has(svg, fmt::format(R"(x1="{0:.1f}" y1="{1:.1f}" x2="{2:.1f}" y2="{1:.1f}")",
                                     begin.x, corner.y, end.x)));
  EXPECT_EQ(count_of(svg, "<path"), 1U);
  EXPECT_EQ(svg, plot_svg(plot_of({{0, 0}, {50, 100}, {100, 0}})));
  EXPECT_NE(svg, plot_svg(plot_of({{0, 0}, {50, 99}, {100, 0}})));
}

TEST(Plot, LeavesOutWhatAnAxisHasNoPlaceFor) {
  Plot plot = plot_of({{0, 5}, {1, 1}, {10, 2}, {100, std::nan("")}, {200, 3}, {300, infinity}});
  plot.x.is_logarithmic = true;
  const std::string svg = plot_svg(plot);
  EXPECT_TRUE(is_inert_svg(svg));
  EXPECT_FALSE(has(svg, "nan") || has(svg, "inf"));
  EXPECT_EQ(count_of(svg, "<path"), 1U);
  EXPECT_EQ(count_of(svg, "<circle"), 1U) << "a point alone between gaps is a dot";
}

TEST(Plot, ShowsTheSimulationAsDotsOfTheSameColour) {
  Plot plot = plot_of({{0, 1}, {10, 2}});
  plot.lines.push_back({"closed form", {{0, 1}, {5, 1.5}, {10, 2}}, true});
  const std::string svg = plot_svg(plot);
  EXPECT_EQ(count_of(svg, "<circle"), 4U) << "three, and one in the legend";
  EXPECT_TRUE(has(svg, "closed form, simulated"));
  EXPECT_EQ(count_of(svg, "<circle"), count_of(svg, "fill=\"#0072b2\""));
  std::vector<PlotPoint> crowd;
  for (int i = 0; i < 100'000; ++i)
    crowd.push_back({i * 1e-4, 1});
  plot.lines[1].points = crowd;
  EXPECT_LT(plot_svg(plot).size(), 20'000U);
}

TEST(Plot, MarksPlacesWithTheirNumbers) {
  Plot plot = plot_of({{0, 1}, {66, 1}, {72, 0}});
  plot.marks = {72, 66, 66.1, infinity};
  const std::string svg = plot_svg(plot);
  EXPECT_EQ(count_of(svg, "stroke-dasharray=\"4 4\""), 3U);
  EXPECT_TRUE(has(svg, ">66</text>") && has(svg, ">72</text>"));
  EXPECT_FALSE(has(svg, ">66.1</text>")) << "it would stand on 66";
}

TEST(Plot, DashPatternsDifferWhenColoursRepeat) {
  Plot plot;
  for (int i = 0; i < 16; ++i) {
    const std::string number = std::to_string(i);
    plot.lines.push_back({"line " + number, {{0, 1.0 * i}, {1, 2.0 * i}}, false});
  }
  const std::string svg = plot_svg(plot);
  std::set<std::string> strokes;
  for (std::size_t at = svg.find("<path"); at != std::string::npos; at = svg.find("<path", at + 1))
    strokes.insert(
        svg.substr(svg.find("stroke=", at), svg.find("/>", at) - svg.find("stroke=", at)));
  EXPECT_EQ(strokes.size(), 16U);
}

TEST(Plot, EscapesAllText) {
  Plot plot = plot_of({{1, 1}, {2, 2}});
  const std::string words = "<script>alert(\"&\\\")</script>\n\x01 中国 " + std::string(500, 'W');
  plot.title = words;
  plot.x.title = words;
  plot.y.title = words;
  plot.lines[0].name = words;
  EXPECT_TRUE(is_inert_svg(plot_svg(plot)));
  EXPECT_TRUE(is_inert_svg(plot_svg(Plot{})));
}

}  // namespace
}  // namespace daymark::report
