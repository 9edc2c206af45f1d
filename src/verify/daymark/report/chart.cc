#include "daymark/report/chart.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/report/plot_internal.h"

namespace daymark::report {

namespace {

constexpr double chart_width = 960;
constexpr double lane_height = 22;

struct TimeRange {
  UnixMillis from{};
  UnixMillis to{};
  bool any = false;

  void include(UnixMillis time) {
    if (!any || time < from) from = time;
    if (!any || time > to) to = time;
    any = true;
  }

  [[nodiscard]] bool holds(UnixMillis time) const { return any && from <= time && time <= to; }

  [[nodiscard]] double share(UnixMillis time) const {
    const auto whole = static_cast<double>(std::max<std::int64_t>((to - from).value, 1));
    return static_cast<double>((time - from).value) / whole;
  }

  /// Skips days if the labels would overlap.
  [[nodiscard]] std::vector<AxisLabel> day_labels() const {
    constexpr std::int64_t day = 86'400'000;
    const std::int64_t step = day * std::max<std::int64_t>(1, (to - from).value / day / 12);
    std::vector<AxisLabel> out;
    for (std::int64_t at = (from.value / day + 1) * day; at <= to.value; at += step)
      out.push_back({share({at}), to_rfc3339({at}).substr(5, 5)});
    return out;
  }
};

/// Leaves room above the area for the numbers of the marks.
PlotArea chart_area(double height) {
  return {90, 74, 940, 74 + height};
}

/// Readers with red-green colour blindness can tell these colours apart.
std::string_view colour_of(std::string_view state) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 7> colours{{
      {"observing", "#9db4c0"},
      {"licensed", "#2a9d8f"},
      {"grace", "#e9c46a"},
      {"lapsed", "#8d99ae"},
      {"suspended", "#d1495b"},
      {"released", "#577590"},
      {"unprovisioned", "#dfe3e6"},
  }};
  const auto found =
      std::ranges::find(colours, state, &std::pair<std::string_view, std::string_view>::first);
  return found == colours.end() ? "#c7ccd1" : found->second;
}

/// Draws numbered marks. Their labels are listed below the chart, so that they are never truncated.
/// A mark outside the chart's time range appears only in that list.
void draw_numbered_marks(SvgWriter& svg, const PlotArea& area, const TimeRange& range,
                         std::span<const Mark> marks) {
  Pixel head{-100, 0};
  for (std::size_t i = 0; i < marks.size(); ++i) {
    if (!range.holds(marks[i].time)) continue;
    const Pixel foot = area.at(range.share(marks[i].time), 0);
    head = {foot.x, foot.x - head.x < 16 ? head.y - 15 : area.top - 12};
    svg.line(head, foot, R"(stroke="#33415c" stroke-dasharray="3 3")");
    svg.open_tooltip(marks[i].label[0]);
    svg.circle(head, 8, R"(fill="#33415c")");
    svg.text({head.x, head.y + 3.5}, std::to_string(i + 1),
             R"(text-anchor="middle" fill="#fff" font-size="10")");
    svg.close_group();
  }
}

void draw_lane(SvgWriter& svg, const PlotArea& area, const TimeRange& range, const Lane& lane,
               double y_share) {
  for (const Span& span : lane.spans) {
    const Pixel begin = area.at(range.share(span.from), y_share);
    const double length = std::max(area.at(range.share(span.to), y_share).x - begin.x, 1.0);
    svg.open_tooltip(
        fmt::format("{}: {} – {}", span.state, to_rfc3339(span.from), to_rfc3339(span.to)));
    svg.rectangle({begin.x, begin.y - 8}, {length, 16},
                  fmt::format(R"(rx="2" fill="{}")", colour_of(span.state)));
    svg.close_group();
  }
}

double highest_of(std::span<const Series> series) {
  double highest = 0;
  for (const Series& one : series) {
    for (const Point& point : one.points)
      highest = std::max(highest, point.value);
  }
  return highest > 0 ? highest * 1.1 : 1;
}

}  // namespace

std::string timeline_svg(std::span<const Lane> lanes, std::span<const Mark> marks) {
  if (lanes.empty()) return {};
  const auto count = static_cast<double>(lanes.size());
  TimeRange range;
  std::vector<AxisLabel> names;
  std::vector<std::string> states;
  for (const Lane& lane : lanes) {
    names.push_back({1 - (static_cast<double>(names.size()) + 0.5) / count, lane.name});
    for (const Span& span : lane.spans) {
      range.include(span.from);
      range.include(span.to);
      if (std::ranges::find(states, span.state) == states.end()) states.push_back(span.state);
    }
  }
  const PlotArea area = chart_area(lane_height * count);
  const PlotLegend legend(states);
  const double legend_top = area.bottom + 28;
  SvgWriter svg(chart_width, legend_top + legend.height() + 5, "GPU states over time");
  area.draw_axes(svg, range.day_labels(), names);
  for (std::size_t i = 0; i < lanes.size(); ++i)
    draw_lane(svg, area, range, lanes[i], names[i].share);
  draw_numbered_marks(svg, area, range, marks);
  legend.draw_names(svg, legend_top);
  for (std::size_t i = 0; i < states.size(); ++i)
    legend.draw_swatch(svg, i, legend_top, colour_of(states[i]));
  return svg.finish();
}

std::string throughput_svg(std::span<const Series> series, std::span<const Mark> marks,
                           const std::string& unit) {
  if (series.empty()) return {};
  TimeRange range;
  for (const Series& one : series) {
    for (const Point& point : one.points)
      range.include(point.time);
  }
  const double highest = highest_of(series);
  std::vector<AxisLabel> values;
  for (const double share : {0.0, 0.25, 0.5, 0.75, 1.0})
    values.push_back({share, fmt::format("{:.0f}", highest * share)});
  const PlotArea area = chart_area(220);
  SvgWriter svg(chart_width, area.bottom + 30, "Throughput over time");
  area.draw_axes(svg, range.day_labels(), values);
  svg.text({8, 14}, unit, R"(fill="#334155")");
  for (std::size_t i = 0; i < series.size(); ++i) {
    std::vector<Pixel> line;
    for (const Point& point : series[i].points)
      line.push_back(area.at(range.share(point.time), point.value / highest));
    svg.open_tooltip(series[i].name);
    svg.polyline(line,
                 fmt::format(R"(fill="none" stroke="{}" stroke-width="1.6")", plot_colour(i)));
    svg.close_group();
  }
  draw_numbered_marks(svg, area, range, marks);
  return svg.finish();
}

}  // namespace daymark::report
