// A small SVG writer that uses screen coordinates.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace daymark::report {

/// A position in the image, in pixels. The y axis points down.
struct Pixel {
  double x = 0;
  double y = 0;
};

/// Builds one self-contained SVG document. Only the label, tooltips and the content of text() are
/// escaped, so attributes must not contain untrusted text.
class SvgWriter {
 public:
  SvgWriter(double width, double height, std::string_view label);

  /// Writes `<g ATTRIBUTES>`. Each call needs a matching close_group().
  void open_group(std::string_view attributes);
  void close_group();
  /// Opens a group that shows `tooltip` under the mouse pointer. The tooltip is escaped.
  void open_tooltip(std::string_view tooltip);

  /// Defines a rectangle that later groups can use as `clip-path="url(#id)"`.
  void clip_box(std::string_view id, Pixel corner, Pixel size);

  void rectangle(Pixel corner, Pixel size, std::string_view attributes);
  void circle(Pixel centre, double radius, std::string_view attributes);
  void line(Pixel from, Pixel to, std::string_view attributes);

  /// Draws one polyline for each list. Lists with fewer than two points are skipped.
  void strokes(std::span<const std::vector<Pixel>> lines, std::string_view attributes);

  /// Draws one polyline, even if it has fewer than two points.
  void polyline(std::span<const Pixel> points, std::string_view attributes);

  /// Fills the rings, using the even-odd rule.
  void area(std::span<const std::vector<Pixel>> rings, std::string_view attributes);

  void text(Pixel at, std::string_view content, std::string_view attributes);

  /// Returns the document and leaves the writer empty.
  [[nodiscard]] std::string finish();

 private:
  void path(std::span<const std::vector<Pixel>> lines, std::string_view close,
            std::string_view attributes);

  std::string out_;
};

/// Escapes text for HTML or XML, including attribute values. Control characters that XML forbids
/// become spaces; newlines and tabs are kept.
[[nodiscard]] std::string escape(std::string_view text);

/// Like escape(), but also replaces newlines and tabs with spaces.
[[nodiscard]] std::string xml_text(std::string_view text);

}  // namespace daymark::report
