#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "daymark/report/plot_internal.h"

namespace daymark::report {

namespace {

constexpr double greatest_drawn = 1e100;
/// A narrower range would need more digits than a label has.
constexpr double narrowest_share = 1e-3;

/// 1, 2 or 5 times a power of ten.
struct RoundNumber {
  int digit = 0;  ///< 0, 1, 2 for 1, 2, 5
  int power = 0;

  [[nodiscard]] double value() const {
    constexpr std::array<double, 3> digits{1, 2, 5};
    return digits.at(static_cast<std::size_t>(digit)) * std::pow(10, power);
  }

  void step(int by) {
    const int at = power * 3 + digit + by;
    power = static_cast<int>(std::floor(at / 3.0));
    digit = at - power * 3;
  }
};

/// The smallest round number that is at least the positive `value`, allowing for rounding errors.
RoundNumber round_up(double value) {
  RoundNumber out{0, static_cast<int>(std::floor(std::log10(value))) - 1};
  while (out.value() < value * (1 - 1e-9))
    out.step(1);
  return out;
}

RoundNumber round_down(double value) {
  RoundNumber out = round_up(value);
  if (out.value() > value * (1 + 1e-9)) out.step(-1);
  return out;
}

std::string superscript(int power) {
  constexpr std::array<std::string_view, 10> digits{"⁰", "¹", "²", "³", "⁴",
                                                    "⁵", "⁶", "⁷", "⁸", "⁹"};
  std::string out;
  for (const char c : std::to_string(power))
    out += c == '-' ? "⁻" : digits.at(static_cast<std::size_t>(c - '0'));
  return out;
}

/// Turns "16384" into "16 384". Numbers of four digits are left alone.
std::string with_spaces(std::string text) {
  const std::size_t begin = text.starts_with('-') ? 1 : 0;
  const std::size_t end = std::min(text.find('.'), text.size());
  if (end - begin < 5) return text;
  for (std::size_t at = end - 3; at > begin; at = at > 3 ? at - 3 : 0)
    text.insert(at, " ");
  return text;
}

/// `value` in units of 10^power.
std::string label_of(double value, int power, int decimals) {
  if (value == 0) return "0";
  const std::string digits = fmt::format("{:.{}f}", value / std::pow(10, power), decimals);
  if (power == 0) return with_spaces(digits);
  return (digits == "1" ? "" : digits + "·") + "10" + superscript(power);
}

/// The power of ten that an axis up to `greatest` is labelled in.
int power_for(double greatest) {
  const int power = static_cast<int>(std::floor(std::log10(greatest) + 1e-9));
  const bool is_plain = power >= -3 && power < 6;
  return is_plain ? 0 : static_cast<int>(std::floor(power / 3.0)) * 3;
}

}  // namespace

std::string plot_number(double value) {
  if (value == 0 || !std::isfinite(value)) return value == 0 ? "0" : "?";
  // Rounded first, since 999999 may become a million.
  const double scale = std::pow(10, std::floor(std::log10(std::abs(value))) - 3);
  const double rounded = std::round(value / scale) * scale;
  const int power = power_for(std::abs(rounded));
  const double most = std::abs(rounded) / std::pow(10, power);
  const int whole = static_cast<int>(std::floor(std::log10(most) + 1e-9)) + 1;
  std::string digits =
      fmt::format("{:.{}f}", rounded / std::pow(10, power), std::max(4 - whole, 0));
  if (digits.contains('.')) digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  if (power == 0) return with_spaces(digits);
  return (digits == "1" ? "" : digits + "·") + "10" + superscript(power);
}

PlotScale::PlotScale(bool is_logarithmic, std::span<const double> values, std::size_t most_ticks)
    : is_logarithmic_(is_logarithmic) {
  bool any = false;
  for (const double value : values) {
    if (!holds(value)) continue;
    from_ = any ? std::min(from_, value) : value;
    to_ = any ? std::max(to_, value) : value;
    any = true;
  }
  if (!any) from_ = is_logarithmic ? 0.1 : 0;
  if (is_logarithmic) {
    divide_by_decades(most_ticks);
  } else {
    divide_evenly(most_ticks);
  }
}

bool PlotScale::holds(double value) const {
  return std::abs(value) <= greatest_drawn && (!is_logarithmic_ || value > 1 / greatest_drawn);
}

double PlotScale::share(double value) const {
  if (is_logarithmic_) return std::log(value / from_) / std::log(to_ / from_);
  return (value - from_) / (to_ - from_);
}

std::vector<AxisLabel> PlotScale::labels() const {
  std::vector<AxisLabel> out;
  out.reserve(ticks_.size());
  for (const PlotTick& tick : ticks_)
    out.push_back({share(tick.value), tick.label});
  return out;
}

void PlotScale::divide_evenly(std::size_t most_ticks) {
  // Include zero unless all values are far from it.
  const bool is_one = from_ == to_;
  if (from_ > 0 && (is_one || from_ <= to_ / 2)) from_ = 0;
  if (to_ < 0 && (is_one || to_ >= from_ / 2)) to_ = 0;
  const double greatest = std::max(std::abs(from_), std::abs(to_));
  const double narrowest = greatest == 0 ? 1 : greatest * narrowest_share;
  if (to_ - from_ < narrowest) to_ = from_ + narrowest;
  const auto most = static_cast<double>(most_ticks);
  RoundNumber step = round_up((to_ - from_) / most);
  const auto first = [&] { return std::floor(from_ / step.value() + 1e-6); };
  const auto last = [&] { return std::ceil(to_ / step.value() - 1e-6); };
  if (last() - first() > most) step.step(1);
  const double begin = first();
  const double end = last();
  from_ = begin * step.value();
  to_ = end * step.value();
  const int power = power_for(std::max(std::abs(from_), std::abs(to_)));
  const int decimals = std::max(power - step.power, 0);
  const auto steps = static_cast<int>(end - begin);
  for (int i = 0; i <= steps; ++i) {
    const double value = (begin + i) * step.value();
    ticks_.push_back({value, label_of(value, power, decimals)});
  }
}

void PlotScale::divide_by_decades(std::size_t most_ticks) {
  const RoundNumber begin = round_down(from_);
  RoundNumber end = round_up(to_);
  if (begin.value() == end.value()) end.step(1);
  from_ = begin.value();
  to_ = end.value();
  const int numbers = (end.power - begin.power) * 3 + end.digit - begin.digit;
  const int most = static_cast<int>(most_ticks);
  // If there is no room for all round numbers, label every power of ten, or every second one, and
  // so on.
  const int stride = numbers <= most ? 1 : 3 * ((numbers / 3 + most - 1) / most);
  const bool is_wide = begin.power < -3 || end.power > 5;
  for (RoundNumber at = begin; at.value() <= to_ * (1 + 1e-9); at.step(1)) {
    if ((at.power * 3 + at.digit) % stride != 0) continue;
    const bool is_plain = !is_wide || std::abs(at.power) < 3;
    ticks_.push_back({at.value(), is_plain ? label_of(at.value(), 0, std::max(-at.power, 0))
                                           : label_of(at.value(), at.power, 0)});
  }
}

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

void PlotArea::draw_axes(SvgWriter& svg, std::span<const AxisLabel> x,
                         std::span<const AxisLabel> y) const {
  constexpr std::string_view axis_stroke = R"(stroke="#64748b")";
  for (const auto& [share, text] : y) {
    svg.line(at(0, share), at(1, share), R"(stroke="#e2e8f0")");
    svg.text({left - 8, at(0, share).y + 4}, text, R"(text-anchor="end" fill="#334155")");
  }
  for (const auto& [share, text] : x) {
    const Pixel foot = at(share, 0);
    svg.line(foot, {foot.x, foot.y + 5}, axis_stroke);
    svg.text({foot.x, foot.y + 18}, text, R"(text-anchor="middle" fill="#334155")");
  }
  svg.line(at(0, 0), at(1, 0), axis_stroke);
  svg.line(at(0, 0), at(0, 1), axis_stroke);
}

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

void PlotLegend::draw_swatch(SvgWriter& svg, std::size_t entry, double top,
                             std::string_view colour) const {
  const Pixel at = sample(entry, top);
  svg.rectangle({at.x, at.y - 6}, {24, 12}, fmt::format(R"(fill="{}")", colour));
}

}  // namespace daymark::report
