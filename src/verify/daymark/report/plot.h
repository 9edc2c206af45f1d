// Line plots and bar charts as SVG.
#pragma once

#include <string>
#include <vector>

namespace daymark::report {

struct PlotPoint {
  double x = 0;
  double y = 0;
};

struct PlotLine {
  std::string name;
  std::vector<PlotPoint> points;  ///< In drawing order. NaN leaves a gap.
  bool is_simulated = false;      ///< Drawn as dots, omitting those that would overlap.
};

struct PlotAxis {
  std::string title;            ///< Includes the unit, as in "hours since issuing stopped".
  bool is_logarithmic = false;  ///< If true, values of 0 or less are omitted.
};

struct Plot {
  std::string title;
  PlotAxis x;
  PlotAxis y;
  std::vector<PlotLine> lines;
  std::vector<double> marks = {};  ///< Positions on the x axis that get a labelled, dashed line.
};

/// Returns a self-contained SVG of 760 x 420 pixels, or taller if the legend needs it. Lines differ
/// in colour and dash pattern, and a simulated line takes the colour of the line with the same
/// name. All text is escaped, and the output is deterministic.
[[nodiscard]] std::string plot_svg(const Plot& plot);

struct BarGroup {
  std::string name;
  std::vector<double> values;  ///< One for each series. NaN is labelled as unknown.
};

struct BarChart {
  std::string title;
  std::string unit;
  std::vector<std::string> series;
  std::vector<BarGroup> groups;
};

/// A self-contained SVG, 760 pixels wide, with the value beside each bar. All bars share one scale.
[[nodiscard]] std::string bars_svg(const BarChart& chart);

/// Formats four significant digits with a space between thousands, or with a power of ten from one
/// million: "16 380", "2.5·10⁶".
[[nodiscard]] std::string plot_number(double value);

}  // namespace daymark::report
