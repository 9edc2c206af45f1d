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
