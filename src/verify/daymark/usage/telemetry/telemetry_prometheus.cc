#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_prometheus_internal.h"

namespace daymark::usage::internal {

namespace {

std::string_view meaning_of_metric(const GpuMetric& metric) {
  switch (metric.quantity) {
    case busy: return "utilisation";
    case tensor: return "tensor activity";
    case energy: return "energy";
    case clock: return "clock";
    case memory: return "memory utilisation";
    default: return "power";
  }
}

}  // namespace

Result<unsigned> PrometheusSource::identify(const MetricGpu& gpu, std::string_view cluster) {
  const std::string uuid = unescaped(gpu.uuid);
  const std::string model = unescaped(gpu.model);
  std::string host = unescaped(gpu.host);
  // Without UUIDs, only this label tells apart the equal host names of two clusters.
  if (uuid.empty() && !cluster.empty()) host.append("@").append(unescaped(cluster));
  GpuLabels labels{.uuid = uuid, .host = host, .model = model};
  unsigned index = 0;
  const char* const end = std::to_address(gpu.index.end());
  const auto parsed = std::from_chars(std::to_address(gpu.index.begin()), end, index);
  if (parsed.ec == std::errc{} && parsed.ptr == end) {
    labels.index = index;
  } else {
    labels.address = gpu.index;
  }
  return gpus_.identify(labels);
}

Result<SeriesUse> PrometheusSource::find_series(const MetricLine& labels) {
  using enum SeriesUse::Kind;
  if (labels.name.empty()) return SeriesUse{no_name};
  const GpuMetric* const metric = find_gpu_metric(labels);
  if (metric == nullptr) return SeriesUse{other_metric};
  if (measures_partition(labels, *metric)) return SeriesUse{partition};
  const MetricGpu gpu = gpu_of(labels);
  if (gpu.uuid.empty() && gpu.index.empty()) return SeriesUse{no_gpu};
  DAYMARK_TRY(const unsigned handle, identify(gpu, labels.label("cluster")));
  if (handle >= series_.size()) series_.resize(handle + 1);
  series_[handle].has_uuid |= !gpu.uuid.empty();
  has_.at(metric->quantity) = true;
  summary_.add_column(meaning_of_metric(*metric), metric->name);
  return SeriesUse{used, &series_[handle].by_metric[metric]};
}

Result<void> PrometheusSource::add_value(const SeriesUse& series, const SeriesPoint& point,
                                         std::string_view text) {
  if (series.points == nullptr) {
    note_skipped_series(series.kind, text);
    skip_row(SkipReason::unused, text);
    return ok();
  }
  if (summary_.rows_used == prometheus_values_max) return fail(errc::prometheus_values);
  ++summary_.rows_read;
  summary_.use();
  times_.add(point.millis, line_, text);
  series.points->add(point);
  return ok();
}

void PrometheusSource::note_skipped_series(SeriesUse::Kind kind, std::string_view text) {
  if (std::exchange(is_noted_.at(std::to_underlying(kind)), true)) return;
  if (kind == SeriesUse::Kind::partition) {
    summary_.add_note({"gpu_partitions", recording_phrase::partitions});
  } else if (kind == SeriesUse::Kind::no_name) {
    summary_.add_note({"unnamed_series", recording_phrase::unnamed_series, true});
    suspect(errc::prometheus_unnamed, text);
  } else if (kind == SeriesUse::Kind::no_gpu) {
    summary_.add_note({"series_without_gpu", recording_phrase::series_without_gpu, true});
    suspect(errc::prometheus_no_gpu, text);
  }
}

void PrometheusSource::skip_row(SkipReason reason, std::string_view text) {
  ++summary_.rows_read;
  summary_.skip(reason, {line_}, text);
}

void PrometheusSource::suspect(Errc code, std::string_view detail) {
  constexpr std::size_t detail_max = 200;
  if (suspected_) return;
  suspected_ = code;
  suspected_detail_ = fmt::format("line {}", line_);
  if (!detail.empty()) suspected_detail_ += ": " + sanitise(utf8_prefix(detail, detail_max));
}

Result<void> PrometheusSource::load() {
  DAYMARK_CHECK(read_input());
  if (summary_.rows_used > 0) return ok();
  error_detail_ = suspected_ ? suspected_detail_
                             : fmt::format("values of other metrics: {}",
                                           summary_.rows_skipped(SkipReason::unused));
  return fail(suspected_.value_or(errc::prometheus_no_metrics));
}

SortedSeries PrometheusSource::convert(const GpuMetric& metric, const PackedSeries& packed) {
  std::vector<SeriesPoint> points = packed.unpack();
  const auto is_in_percent = [&](const SeriesPoint& one) {
    return shows_percent(metric, one.value);
  };
  const bool is_percent = metric.may_be_percent && std::ranges::any_of(points, is_in_percent);
  for (SeriesPoint& point : points) {
    const bool is_missing = !is_reading(point.value);
    const auto value = is_missing ? std::nullopt : sample_value(metric, point.value, is_percent);
    if (!value) ++(is_missing ? notes_.missing : notes_.impossible);
    point.value = value.value_or(std::numeric_limits<double>::quiet_NaN());
  }
  return {std::move(points), metric.quantity == energy};
}

void PrometheusSource::open_next_gpu() {
  const unsigned handle = opened_gpus_++;
  const GpuSeries gpu = std::exchange(series_[handle], {});
  open_.clear();
  for (const auto& [metric, packed] : gpu.by_metric) {
    open_.push_back({metric->quantity, convert(*metric, packed)});
    const SortedSeries& points = open_.back().points;
    repeats_ += points.repeats();
    if (points.conflicts() > 0 && !gpu.has_uuid && !ambiguous_gpu_) ambiguous_gpu_ = handle;
  }
  if (opened_gpus_ == series_.size()) note_repeats();
}

void PrometheusSource::note_repeats() {
  if (repeats_ > 0)
    summary_.add_note({"repeated_values", recording_phrase::repeats.format_all(repeats_)});
  if (!ambiguous_gpu_) return;
  const std::string name = gpus_.name(*ambiguous_gpu_);
  summary_.add_note({"ambiguous_gpu", recording_phrase::ambiguous_gpu.format_all(name), true});
}

std::optional<Sample> PrometheusSource::join_next_sample() {
  constexpr std::int64_t never = std::numeric_limits<std::int64_t>::max();
  std::int64_t millis = never;
  for (const OpenSeries& series : open_) {
    if (!series.points.at_end()) millis = std::min(millis, series.points.next_time());
  }
  if (millis == never) return std::nullopt;
  Sample out;
  out.gpu = opened_gpus_ - 1;
  out.at = Millis{millis};
  for (OpenSeries& series : open_) {
    const double value = series.points.advance_to(millis);
    std::optional<double>& kept = value_in(out, series.quantity);
    // No GPU runs on 0 W. An exporter reports that for a sensor that the model lacks.
    const bool is_empty = !kept || (series.quantity == power && *kept == 0);
    if (is_empty && !std::isnan(value)) kept = value;
  }
  return out;
}

Result<std::optional<Sample>> PrometheusSource::next() {
  if (!std::exchange(is_loaded_, true)) DAYMARK_CHECK(load());
  while (true) {
    std::optional<Sample> sample = join_next_sample();
    if (sample || opened_gpus_ == series_.size()) return sample;
    open_next_gpu();
  }
}

}  // namespace daymark::usage::internal
