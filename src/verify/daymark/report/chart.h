// SVG charts over time: a timeline of governor states, and a line chart of throughput.
#pragma once

#include <span>
#include <string>

#include "daymark/report/story.h"
#include "daymark/report/svg.h"

namespace daymark::report {

/// Draws a row of coloured states for each lane, with the marks across them. Returns an empty
/// string if there are no lanes. All text is escaped.
[[nodiscard]] std::string timeline_svg(std::span<const Lane> lanes, std::span<const Mark> marks);

/// Draws one line for each series, with the same kind of time axis and marks.
[[nodiscard]] std::string throughput_svg(std::span<const Series> series,
                                         std::span<const Mark> marks, const std::string& unit);

}  // namespace daymark::report
