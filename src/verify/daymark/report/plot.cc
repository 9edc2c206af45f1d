#include "daymark/report/plot.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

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

constexpr std::string_view axis_stroke = R"(stroke="#64748b")";
constexpr std::string_view grid_stroke = R"(stroke="#e2e8f0")";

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
    left_ = plot_margin + widest + 8;
    top_ = title_height(plot.title) + 2 * text_line + (plot.marks.empty() ? 8 : text_line);
    const double below = 2 * text_line + 16 + legend_.height() + 8;
    height_ = std::max(least_height, top_ + least_area_height + below);
    bottom_ = height_ - below;
  }

  std::string paint() {
    SvgWriter svg(plot_width, height_, plot_.title);
    svg.rectangle({0, 0}, {plot_width, height_}, R"(fill="#ffffff")");
    const double below_title = draw_title(svg, plot_.title);
    const std::string y_title = shortened(plot_.y.title, plot_font, plot_width - 2 * plot_margin);
    svg.text({plot_margin, below_title + text_line}, y_title, R"(fill="#334155")");
    draw_grid(svg);
    draw_marks(svg);
    for (const bool is_simulated : {false, true})
      draw_lines(svg, is_simulated);
    draw_legend(svg);
    return svg.finish();
  }

 private:
  [[nodiscard]] Pixel at(double x_share, double y_share) const {
    return {left_ + (right - left_) * x_share, bottom_ - (bottom_ - top_) * y_share};
  }

  void draw_grid(SvgWriter& svg) const {
    for (const PlotTick& tick : y_.ticks()) {
      const double share = y_.share(tick.value);
      svg.line(at(0, share), at(1, share), grid_stroke);
      svg.text({left_ - 8, at(0, share).y + 4}, tick.label, R"(text-anchor="end" fill="#334155")");
    }
    for (const PlotTick& tick : x_.ticks()) {
      const Pixel foot = at(x_.share(tick.value), 0);
      svg.line(foot, {foot.x, foot.y + 5}, axis_stroke);
      svg.text({foot.x, foot.y + text_line}, tick.label, R"(text-anchor="middle" fill="#334155")");
    }
    svg.line(at(0, 0), at(1, 0), axis_stroke);
    svg.line(at(0, 0), at(0, 1), axis_stroke);
    svg.text({(left_ + right) / 2, bottom_ + 2 * text_line},
             shortened(plot_.x.title, plot_font, right - left_),
             R"(text-anchor="middle" fill="#334155")");
  }

  /// Each mark's value is written above it if there is room.
  void draw_marks(SvgWriter& svg) const {
    std::vector<double> marks = plot_.marks;
    std::ranges::sort(marks);
    double taken = 0;
    for (const double mark : marks) {
      if (!x_.holds(mark)) continue;
      const Pixel head = at(x_.share(mark), 1);
      svg.line(at(x_.share(mark), 0), head, R"(stroke="#64748b" stroke-dasharray="4 4")");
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
      const Pixel pixel = at(x_.share(point.x), y_.share(point.y));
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
    const double top = bottom_ + 2 * text_line + 14;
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

  static constexpr double right = plot_width - 36;  ///< Half of the last label extends beyond this.

  const Plot& plot_;
  PlotScale x_;
  PlotScale y_;
  PlotLegend legend_;
  double left_ = 0;
  double top_ = 0;
  double bottom_ = 0;
  double height_ = 0;
};

}  // namespace

std::string plot_svg(const Plot& plot) {
  return PlotPainter(plot).paint();
}

}  // namespace daymark::report
