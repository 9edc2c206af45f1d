// One line of Prometheus' text format: name{label="value",…} number [time].
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::usage::internal {

struct MetricLabel {
  std::string_view name;
  std::string_view value;  ///< with its escapes
};

/// Views into the line it was read from.
struct MetricLine {
  std::string_view name;
  std::vector<MetricLabel> labels;
  double value = 0;            ///< NaN and infinities included
  std::optional<double> time;  ///< milliseconds, or in OpenMetrics seconds, since 1970

  /// The value of a label, with its escapes; empty where there is none.
  [[nodiscard]] std::string_view label(std::string_view wanted) const;
};

/// Times are below this: in nanoseconds since 1970, the smallest unit that one may have.
inline constexpr double metric_time_end = 1e19;

/// A whole text as a number: "1.5", "+Inf", "NaN".
[[nodiscard]] std::optional<double> metric_number(std::string_view text);

/// Most labels of one line.
inline constexpr std::size_t metric_labels_max = 128;

/// False for a blank line and a comment. Errors: errc::exporter_form.
[[nodiscard]] Result<bool> read_metric_line(std::string_view line, MetricLine& out);

/// Reads only what follows the labels: the value and the time. Returns false if it is malformed.
[[nodiscard]] bool read_metric_value(std::string_view text, MetricLine& out);

/// A label's value as it was meant: \\, \" and \n are one character.
[[nodiscard]] std::string unescaped(std::string_view value);

}  // namespace daymark::usage::internal
