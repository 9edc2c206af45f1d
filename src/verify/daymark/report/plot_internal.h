// Scales, axes, text measurement and legends, shared by all plots and charts.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/report/plot.h"
#include "daymark/report/svg.h"

namespace daymark::report {

inline constexpr double plot_width = 760;
inline constexpr double plot_margin = 24;
inline constexpr double plot_font = 12;

struct PlotTick {
  double value = 0;
  std::string label;
};

/// A label on an axis. Its position runs from 0 at the start of the axis to 1 at its end.
struct AxisLabel {
  double share = 0;
  std::string text;
};

/// An axis that starts and ends on round numbers, with at most `most_ticks` + 1 labels.
class PlotScale {
 public:
  /// Values for which holds() is false are ignored.
  PlotScale(bool is_logarithmic, std::span<const double> values, std::size_t most_ticks);

  /// True if the axis can show `value`. It cannot show infinity, or 0 if it is logarithmic.
  [[nodiscard]] bool holds(double value) const;

  /// The position of `value`, from 0 at the start of the axis to 1 at its end.
  [[nodiscard]] double share(double value) const;

  [[nodiscard]] const std::vector<PlotTick>& ticks() const { return ticks_; }

  [[nodiscard]] std::vector<AxisLabel> labels() const;

 private:
  void divide_evenly(std::size_t most_ticks);
  void divide_by_decades(std::size_t most_ticks);

  bool is_logarithmic_;
  double from_ = 0;
  double to_ = 1;
  std::vector<PlotTick> ticks_;
};

/// The rectangle between the axes, in pixels.
struct PlotArea {
  double left = 0;
  double top = 0;
  double right = 0;
  double bottom = 0;

  [[nodiscard]] Pixel at(double x_share, double y_share) const {
    return {left + (right - left) * x_share, bottom - (bottom - top) * y_share};
  }

  /// Draws both axes, with a tick for each x label and a grid line for each y label.
  void draw_axes(SvgWriter& svg, std::span<const AxisLabel> x, std::span<const AxisLabel> y) const;
};

/// Estimates the width in pixels. It errs on the wide side, because fonts differ.
[[nodiscard]] double text_width(std::string_view text, double font_size);

/// Truncates the text with an ellipsis if it is wider than `width`.
[[nodiscard]] std::string shortened(std::string_view text, double font_size, double width);

/// Wraps the text between words, into at most two lines.
[[nodiscard]] std::vector<std::string> in_two_lines(std::string_view text, double font_size,
                                                    double width);

/// Writes the title and returns the y below it.
double draw_title(SvgWriter& svg, std::string_view title);

/// The height of a title, which takes 18 pixels for each line.
[[nodiscard]] double title_height(std::string_view title);

/// These colours can be told apart in print and by readers with red-green colour blindness.
[[nodiscard]] std::string_view plot_colour(std::size_t series);

/// Lays out names in columns, with 30 pixels for a line sample before each.
class PlotLegend {
 public:
  explicit PlotLegend(std::vector<std::string> names);

  [[nodiscard]] double height() const;

  /// The left end of an entry's line sample, for a legend that starts at `top`.
  [[nodiscard]] Pixel sample(std::size_t entry, double top) const;

  void draw_names(SvgWriter& svg, double top) const;
  void draw_swatch(SvgWriter& svg, std::size_t entry, double top, std::string_view colour) const;

 private:
  std::vector<std::string> names_;
  std::size_t columns_ = 1;
};

}  // namespace daymark::report
