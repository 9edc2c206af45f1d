#include "daymark/report/plot.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "daymark/report/plot_internal.h"
#include "daymark/report/svg.h"

namespace daymark::report {

namespace {

constexpr double least_height = 420;
constexpr double least_area_height = 240;
constexpr double text_line = 18;
constexpr std::size_t most_x_ticks = 8;
constexpr std::size_t most_y_ticks = 6;
constexpr double nearest_dots = 10;  ///< This leaves the calculated line visible between the dots.
constexpr double nearest_corners = 0.3;
constexpr double dot_radius = 3;

std::vector<double> values_of(const Plot& plot, double PlotPoint::* axis) {
  std::vector<double> out;
  for (const PlotLine& line : plot.lines)
    std::ranges::transform(line.points, std::back_inserter(out), axis);
  return out;
}

std::vector<double> places_of(const Plot& plot) {
  std::vector<double> out = values_of(plot, &PlotPoint::x);
  out.insert(out.end(), plot.marks.begin(), plot.marks.end());
  return out;
}

/// A simulated line takes the colour of the line with the same name.
std::size_t colour_place(const Plot& plot, std::size_t line) {
  const auto same = std::ranges::find(plot.lines, plot.lines[line].name, &PlotLine::name);
  return static_cast<std::size_t>(same - plot.lines.begin());
}

std::vector<std::string> legend_of(const Plot& plot) {
  std::vector<std::string> out;
  for (std::size_t i = 0; i < plot.lines.size(); ++i) {
    const bool repeats = plot.lines[i].is_simulated && colour_place(plot, i) != i;
    out.push_back(plot.lines[i].name + (repeats ? ", simulated" : ""));
  }
  return out;
}

/// The colour and dash pattern of a line. The two repeat with different periods.
std::string stroke_of(std::size_t line) {
  constexpr std::array<std::string_view, 5> forms{"", "8 3", "2 3", "9 3 2 3", "5 2"};
  const std::string_view form = forms.at(line % forms.size());
  const std::string dashes =
      form.empty() ? std::string() : fmt::format(R"( stroke-dasharray="{}")", form);
  return fmt::format(R"(fill="none" stroke="{}" stroke-width="2"{})", plot_colour(line), dashes);
}

std::string dot_of(std::size_t line) {
  return fmt::format(R"(fill="{}" stroke="#ffffff" stroke-width="0.8")", plot_colour(line));
}

double pixels_between(Pixel one, Pixel other) {
  return std::hypot(one.x - other.x, one.y - other.y);
}

class PlotPainter {
 public:
  explicit PlotPainter(const Plot& plot)
      : plot_(plot),
        x_(plot.x.is_logarithmic, places_of(plot), most_x_ticks),
        y_(plot.y.is_logarithmic, values_of(plot, &PlotPoint::y), most_y_ticks),
        legend_(legend_of(plot)) {
    double widest = 0;
    for (const PlotTick& tick : y_.ticks())
      widest = std::max(widest, text_width(tick.label, plot_font));
    area_.left = plot_margin + widest + 8;
    area_.right = plot_width - 36;  // Half of the last label extends beyond this.
    area_.top = title_height(plot.title) + 2 * text_line + (plot.marks.empty() ? 8 : text_line);
    const double below = 2 * text_line + 16 + legend_.height() + 8;
    height_ = std::max(least_height, area_.top + least_area_height + below);
    area_.bottom = height_ - below;
  }

  std::string paint() {
    SvgWriter svg(plot_width, height_, plot_.title);
    svg.rectangle({0, 0}, {plot_width, height_}, R"(fill="#ffffff")");
    const double below_title = draw_title(svg, plot_.title);
    const std::string y_title = shortened(plot_.y.title, plot_font, plot_width - 2 * plot_margin);
    svg.text({plot_margin, below_title + text_line}, y_title, R"(fill="#334155")");
    area_.draw_axes(svg, x_.labels(), y_.labels());
    svg.text({(area_.left + area_.right) / 2, area_.bottom + 2 * text_line},
             shortened(plot_.x.title, plot_font, area_.right - area_.left),
             R"(text-anchor="middle" fill="#334155")");
    draw_marks(svg);
    for (const bool is_simulated : {false, true})
      draw_lines(svg, is_simulated);
    draw_legend(svg);
    return svg.finish();
  }

 private:
  /// Each mark's value is written above it if there is room.
  void draw_marks(SvgWriter& svg) const {
    std::vector<double> marks = plot_.marks;
    std::ranges::sort(marks);
    double taken = 0;
    for (const double mark : marks) {
      if (!x_.holds(mark)) continue;
      const Pixel head = area_.at(x_.share(mark), 1);
      svg.line(area_.at(x_.share(mark), 0), head, R"(stroke="#64748b" stroke-dasharray="4 4")");
      const std::string label = plot_number(mark);
      const double half = text_width(label, plot_font) / 2;
      if (head.x - half < taken) continue;
      svg.text({head.x, head.y - 6}, label, R"(text-anchor="middle" fill="#334155")");
      taken = head.x + half + 4;
    }
  }

  /// Splits a line into runs of points that the axes can show.
  [[nodiscard]] std::vector<std::vector<Pixel>> runs_of(const PlotLine& line) const {
    const double nearest = line.is_simulated ? nearest_dots : nearest_corners;
    std::vector<std::vector<Pixel>> out(1);
    for (const PlotPoint& point : line.points) {
      if (!x_.holds(point.x) || !y_.holds(point.y)) {
        if (!out.back().empty()) out.emplace_back();
        continue;
      }
      const Pixel pixel = area_.at(x_.share(point.x), y_.share(point.y));
      const bool is_apart =
          out.back().empty() || pixels_between(out.back().back(), pixel) >= nearest;
      if (is_apart) out.back().push_back(pixel);
    }
    return out;
  }

  void draw_lines(SvgWriter& svg, bool is_simulated) const {
    for (std::size_t i = 0; i < plot_.lines.size(); ++i) {
      if (plot_.lines[i].is_simulated != is_simulated) continue;
      const std::size_t colour = colour_place(plot_, i);
      const std::vector<std::vector<Pixel>> runs = runs_of(plot_.lines[i]);
      if (!is_simulated) svg.strokes(runs, stroke_of(colour));
      for (const std::vector<Pixel>& run : runs)
        if (is_simulated || run.size() == 1) draw_dots(svg, run, colour);
    }
  }

  static void draw_dots(SvgWriter& svg, const std::vector<Pixel>& dots, std::size_t colour) {
    for (const Pixel& dot : dots)
      svg.circle(dot, dot_radius, dot_of(colour));
  }

  void draw_legend(SvgWriter& svg) const {
    const double top = area_.bottom + 2 * text_line + 14;
    legend_.draw_names(svg, top);
    for (std::size_t i = 0; i < plot_.lines.size(); ++i) {
      if (plot_.lines[i].name.empty()) continue;
      const Pixel begin = legend_.sample(i, top);
      const std::size_t colour = colour_place(plot_, i);
      if (plot_.lines[i].is_simulated) {
        svg.circle({begin.x + 12, begin.y}, dot_radius, dot_of(colour));
      } else {
        svg.line(begin, {begin.x + 24, begin.y}, stroke_of(colour));
      }
    }
  }

  const Plot& plot_;
  PlotScale x_;
  PlotScale y_;
  PlotLegend legend_;
  PlotArea area_;
  double height_ = 0;
};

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
    legend_.draw_names(svg, legend_top);
    for (std::size_t i = 0; i < chart_.series.size(); ++i)
      legend_.draw_swatch(svg, i, legend_top, plot_colour(i));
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

std::string plot_svg(const Plot& plot) {
  return PlotPainter(plot).paint();
}

std::string bars_svg(const BarChart& chart) {
  return BarPainter(chart).paint();
}

}  // namespace daymark::report
