#include <algorithm>
#include <array>
#include <utility>

#include "daymark/report/plot_internal.h"

namespace daymark::report {

namespace {

constexpr double title_font = 14;
constexpr double title_line = 18;
constexpr double legend_line = 17;
constexpr double sample_room = 30;
constexpr double column_gap = 22;
constexpr double inner_width = plot_width - 2 * plot_margin;

bool begins_character(char c) {
  return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
}

/// In ems, based on DejaVu Sans, the widest of the common fonts.
double width_of(char c) {
  if (std::string_view("ijl'|I .,:;!").contains(c)) return 0.34;
  if (std::string_view("frt()[]-/\"").contains(c)) return 0.43;
  if (std::string_view("mwMW%@").contains(c)) return 0.99;
  const auto byte = static_cast<unsigned char>(c);
  if (byte >= 0xE0U) return 1;
  const bool is_wide = (c >= 'A' && c <= 'Z') || byte >= 0xC0U;
  return is_wide ? 0.73 : 0.64;
}

/// The length of the longest prefix of `text` that fits in `width`.
std::size_t end_within(std::string_view text, double font_size, double width) {
  double used = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!begins_character(text[at])) continue;
    used += width_of(text[at]) * font_size;
    if (used > width) return at;
  }
  return text.size();
}

}  // namespace

double text_width(std::string_view text, double font_size) {
  double out = 0;
  for (const char c : text)
    out += begins_character(c) ? width_of(c) * font_size : 0;
  return out;
}

std::string shortened(std::string_view text, double font_size, double width) {
  const std::size_t end = end_within(text, font_size, width);
  if (end == text.size()) return std::string(text);
  return std::string(text.substr(0, end_within(text, font_size, width - font_size))) + "…";
}

std::vector<std::string> in_two_lines(std::string_view text, double font_size, double width) {
  const std::size_t end = end_within(text, font_size, width);
  if (end == text.size()) return {std::string(text)};
  const std::size_t space = text.substr(0, end + 1).rfind(' ');
  const bool has_space = space != std::string_view::npos && space > 0;
  const std::size_t first = has_space ? space : end;
  return {std::string(text.substr(0, first)),
          shortened(text.substr(has_space ? first + 1 : first), font_size, width)};
}

double title_height(std::string_view title) {
  const auto lines = in_two_lines(title, title_font, inner_width).size();
  return title_line * static_cast<double>(lines);
}

double draw_title(SvgWriter& svg, std::string_view title) {
  double y = 6;
  for (const std::string& line : in_two_lines(title, title_font, inner_width)) {
    y += title_line;
    svg.text({plot_margin, y}, line, R"(font-size="14" fill="#0f172a")");
  }
  return y;
}

std::string_view plot_colour(std::size_t series) {
  constexpr std::array<std::string_view, 8> colours{"#0072b2", "#d55e00", "#009e73", "#cc79a7",
                                                    "#1f2937", "#56b4e9", "#e69f00", "#7c4a21"};
  return colours.at(series % colours.size());
}

PlotLegend::PlotLegend(std::vector<std::string> names) : names_(std::move(names)) {
  double widest = 1;
  for (std::string& name : names_) {
    name = shortened(name, plot_font, inner_width - sample_room);
    widest = std::max(widest, text_width(name, plot_font));
  }
  const double room = (inner_width + column_gap) / (sample_room + widest + column_gap);
  columns_ = std::clamp<std::size_t>(static_cast<std::size_t>(room), 1,
                                     std::max<std::size_t>(names_.size(), 1));
}

double PlotLegend::height() const {
  const std::size_t lines = (names_.size() + columns_ - 1) / columns_;
  return legend_line * static_cast<double>(lines);
}

Pixel PlotLegend::sample(std::size_t entry, double top) const {
  const double column_width = (inner_width + column_gap) / static_cast<double>(columns_);
  const std::size_t line = entry / columns_;
  return {plot_margin + column_width * static_cast<double>(entry % columns_),
          top + legend_line * (static_cast<double>(line) + 0.5)};
}

void PlotLegend::draw_names(SvgWriter& svg, double top) const {
  for (std::size_t i = 0; i < names_.size(); ++i) {
    const Pixel at = sample(i, top);
    svg.text({at.x + sample_room, at.y + 4}, names_[i], R"(fill="#0f172a")");
  }
}

}  // namespace daymark::report
