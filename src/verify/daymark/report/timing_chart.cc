#include "daymark/report/timing_chart.h"

#include <array>

#include <fmt/format.h>

#include "daymark/report/plot_internal.h"

namespace daymark::report {

std::string timing_chart(const order::LapseTimes& times) {
  constexpr Pixel canvas{plot_width, 360};
  constexpr PlotArea area{60, 50, 720, 300};
  constexpr std::string_view start_aligned = R"(fill="#334155")";
  constexpr std::string_view end_aligned = R"(text-anchor="end" fill="#334155")";
  const auto in_hours = [](Millis span) { return static_cast<double>(span.value) / 3'600'000; };
  // The x axis ends a little after the last stop.
  const auto at = [&](Millis time, double share) {
    return area.at(in_hours(time) / (in_hours(times.last) * 1.1), share);
  };
  const std::string label = fmt::format(
      "The first GPU stops after {:.1f} h, half have stopped after {:.1f} h, and the last stops "
      "after {:.1f} h",
      in_hours(times.first), in_hours(times.median), in_hours(times.last));
  SvgWriter svg(canvas.x, canvas.y, label);
  svg.rectangle({0, 0}, canvas, R"(fill="#ffffff")");
  svg.text({area.left, 22}, label, R"(font-size="14" fill="#0f172a")");
  area.draw_axes(svg, {}, std::to_array<AxisLabel>({{0, "0 %"}, {0.5, "50 %"}, {1, "100 %"}}));
  svg.text({area.right, area.bottom + 44}, "hours since the last licence was issued", end_aligned);
  svg.text({area.left, area.top - 16}, "GPUs still running", start_aligned);
  svg.polyline(std::array{area.at(0, 1), at(times.first, 1), at(times.last, 0), area.at(1, 0)},
               R"(fill="none" stroke="#0f766e" stroke-width="2.5")");
  for (const Millis stop : {times.first, times.median, times.last}) {
    const Pixel point = at(stop, 1 - order::share_stopped(times, stop));
    svg.line(at(stop, 0), point, R"(stroke="#94a3b8" stroke-dasharray="3 3")");
    svg.circle(point, 4, R"(fill="#b45309")");
  }
  // The three stops may lie close together, so only the outer ones are labelled on the axis.
  for (const Millis stop : {times.first, times.last}) {
    svg.text({at(stop, 0).x, area.bottom + 18}, fmt::format("{:.1f}", in_hours(stop)),
             stop == times.last ? start_aligned : end_aligned);
  }
  return svg.finish();
}

}  // namespace daymark::report
