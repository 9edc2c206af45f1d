// The metrics and labels of the GPU exporters of NVIDIA, Huawei and AMD.
#pragma once

#include <optional>
#include <string_view>

#include "daymark/usage/exporter/exporter_page_line_internal.h"
#include "daymark/usage/telemetry/telemetry_columns_internal.h"

namespace daymark::usage::internal {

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
