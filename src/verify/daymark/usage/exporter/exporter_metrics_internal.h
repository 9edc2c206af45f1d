// Parses one line of Prometheus' text format, name{label="value",…} number [time], and interprets
// the metrics and labels of the GPU exporters of NVIDIA, Huawei and AMD.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"
#include "daymark/usage/telemetry/telemetry_columns_internal.h"

namespace daymark::usage::internal {

struct MetricLabel {
  std::string_view name;
  std::string_view value;  ///< Still escaped.
};

/// Views into the line it was read from.
struct MetricLine {
  std::string_view name;
  std::vector<MetricLabel> labels;
  double value = 0;            ///< May be NaN or infinite.
  std::optional<double> time;  ///< Since 1970, in milliseconds (OpenMetrics: seconds).

  /// Returns the escaped value of a label, or an empty string if there is no such label.
  [[nodiscard]] std::string_view label(std::string_view wanted) const;
};

/// The upper bound on a time since 1970 in nanoseconds, which is the smallest accepted unit.
inline constexpr double metric_time_end = 1e19;

/// Parses the whole text as a number, such as "1.5", "+Inf" or "NaN".
[[nodiscard]] std::optional<double> metric_number(std::string_view text);

inline constexpr std::size_t metric_labels_max = 128;

/// False for a blank line and a comment. Errors: errc::exporter_form.
[[nodiscard]] Result<bool> read_metric_line(std::string_view line, MetricLine& out);

/// Reads only what follows the labels: the value and the time. Returns false if it is malformed.
[[nodiscard]] bool read_metric_value(std::string_view text, MetricLine& out);

/// Unescapes a label's value: \\, \" and \n each become one character.
[[nodiscard]] std::string unescaped(std::string_view value);

struct GpuMetric {
  std::string_view name;
  Quantity quantity = Quantity::power;
  /// Converts a value to watts, joules, MHz, per cent of utilisation or a fraction of tensor time.
  double factor = 1;
  bool is_fallback = false;     ///< It is used only where the usual metric is missing.
  bool may_be_percent = false;  ///< Its name says ratio, but some versions report per cent.
};

/// Returns null for a metric that the account does not use. The results point into one array, in
/// which the preferred metric of a quantity comes first.
[[nodiscard]] const GpuMetric* find_gpu_metric(const MetricLine& line);

/// True if the line measures a MIG instance or another partition, and says nothing about its GPU.
[[nodiscard]] bool measures_partition(const MetricLine& line, const GpuMetric& metric);

/// The labels that identify a line's GPU, with their escapes. Any of them may be empty.
struct MetricGpu {
  std::string_view uuid;
  std::string_view index;
  std::string_view host;
  std::string_view model;
};

[[nodiscard]] MetricGpu gpu_of(const MetricLine& line);

/// True if this value shows that a metric with `may_be_percent` is in per cent.
[[nodiscard]] bool shows_percent(const GpuMetric& metric, double value);

/// False for NaN, infinities and the numbers with which DCGM marks a missing value.
[[nodiscard]] bool is_reading(double value);

/// Converts a reading to the unit of Sample. Returns nothing if it is impossible.
[[nodiscard]] std::optional<double> sample_value(const GpuMetric& metric, double reading,
                                                 bool is_percent);

}  // namespace daymark::usage::internal
