#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/report/plot.h"
#include "daymark/report/plot_internal.h"
#include "daymark/report/svg.h"

namespace daymark::report {

namespace {

constexpr double bar_height = 16;
constexpr double bar_step = 19;
constexpr double group_gap = 14;
constexpr double name_height = 18;
constexpr double value_room = 110;  ///< Space for the value beside the longest bar.

class BarPainter {
 public:
  explicit BarPainter(const BarChart& chart) : chart_(chart), legend_(chart.series) {
    for (const BarGroup& group : chart.groups)
      include(group);
  }

  std::string paint() {
    const double legend_top = title_height(chart_.title) + name_height + 14;
    const double begin = legend_top + legend_.height() + group_gap;
    double height = begin;
    for (const BarGroup& group : chart_.groups)
      height += height_of(group);
    SvgWriter svg(plot_width, height, chart_.title);
    svg.rectangle({0, 0}, {plot_width, height}, R"(fill="#ffffff")");
    const double below_title = draw_title(svg, chart_.title);
    svg.text({plot_margin, below_title + name_height},
             shortened(chart_.unit, plot_font, plot_width - 2 * plot_margin), R"(fill="#334155")");
    draw_legend(svg, legend_top);
    double top = begin;
    for (const BarGroup& group : chart_.groups) {
      draw_group(svg, group, top);
      top += height_of(group);
    }
    return svg.finish();
  }

 private:
  void include(const BarGroup& group) {
    for (const double value : group.values) {
      if (!std::isfinite(value)) continue;
      least_ = std::min(least_, value);
      greatest_ = std::max(greatest_, value);
    }
  }

  static double height_of(const BarGroup& group) {
    return name_height + bar_step * static_cast<double>(group.values.size()) + group_gap;
  }

  /// The x position of a value. Bars start at the position of 0.
  [[nodiscard]] double x_of(double value) const {
    const double range = greatest_ - least_;
    const double share = range > 0 ? (value - least_) / range : 0;
    return plot_margin + (plot_width - 2 * plot_margin - value_room) * share;
  }

  void draw_legend(SvgWriter& svg, double top) const {
    legend_.draw_names(svg, top);
    for (std::size_t i = 0; i < chart_.series.size(); ++i) {
      const Pixel at = legend_.sample(i, top);
      svg.rectangle({at.x, at.y - 6}, {24, 12}, fmt::format(R"(fill="{}")", plot_colour(i)));
    }
  }

  void draw_group(SvgWriter& svg, const BarGroup& group, double top) const {
    svg.text({plot_margin, top + 12},
             shortened(group.name, plot_font, plot_width - 2 * plot_margin), R"(fill="#0f172a")");
    for (std::size_t i = 0; i < group.values.size(); ++i)
      draw_bar(svg, group.values[i], i, top + name_height + bar_step * static_cast<double>(i));
  }

  void draw_bar(SvgWriter& svg, double value, std::size_t series, double top) const {
    const bool is_known = std::isfinite(value);
    const double zero = x_of(0);
    const double end = is_known ? x_of(value) : zero;
    const double width = std::max(std::abs(end - zero), 1.0);
    if (is_known) {
      svg.rectangle({std::min(zero, end), top}, {width, bar_height},
                    fmt::format(R"(fill="{}")", plot_colour(series)));
    }
    svg.text({std::max(zero, end) + 7, top + 12}, is_known ? plot_number(value) : "unknown",
             is_known ? R"(fill="#0f172a")" : R"(fill="#64748b")");
  }

  const BarChart& chart_;
  PlotLegend legend_;
  double least_ = 0;
  double greatest_ = 0;
};

}  // namespace

std::string bars_svg(const BarChart& chart) {
  return BarPainter(chart).paint();
}

}  // namespace daymark::report
