// Collects the points of each Prometheus series in compact form, and then joins the series of one
// GPU at a time into samples. The reader of the text format is at the end.
#include <algorithm>
#include <bit>
#include <charconv>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_prometheus_internal.h"

namespace daymark::usage::internal {
namespace {

constexpr double millionths_per_unit = 1e6;
constexpr double no_series_value = std::numeric_limits<double>::quiet_NaN();
/// Differences are stored as even numbers. This odd one precedes the 64 bits of any other value.
constexpr std::int64_t raw_value_mark = 1;

/// Appends a zigzag varint, in which numbers near zero take one byte.
void put_varint(std::int64_t number, std::string& out) {
  auto bits = static_cast<std::uint64_t>(number) << 1U;
  if (number < 0) bits = ~bits;
  for (; bits >= 0x80; bits >>= 7U)
    out.push_back(static_cast<char>(bits | 0x80U));
  out.push_back(static_cast<char>(bits));
}

std::int64_t take_varint(const char*& at) {
  std::uint64_t bits = 0;
  for (unsigned shift = 0;; shift += 7) {
    const std::uint64_t byte = static_cast<unsigned char>(*at++);
    bits |= (byte & 0x7FU) << shift;
    if (byte < 0x80) break;
  }
  return static_cast<std::int64_t>((bits & 1U) == 0 ? bits >> 1U : ~(bits >> 1U));
}

}  // namespace

void PackedSeries::add(const SeriesPoint& point) {
  constexpr double scaled_max = 1e12;
  ++size_;
  const std::int64_t step = point.millis - std::exchange(previous_.millis, point.millis);
  put_varint(step - std::exchange(previous_.step, step), bytes_);
  const std::int64_t millionths =
      std::abs(point.value) < scaled_max ? std::llround(point.value * millionths_per_unit) : 0;
  if (static_cast<double>(millionths) / millionths_per_unit == point.value) {
    put_varint(2 * (millionths - std::exchange(previous_.millionths, millionths)), bytes_);
  } else {
    put_varint(raw_value_mark, bytes_);
    put_varint(std::bit_cast<std::int64_t>(point.value), bytes_);
  }
}

std::vector<SeriesPoint> PackedSeries::unpack() const {
  std::vector<SeriesPoint> out(size_);
  const char* at = bytes_.data();
  Previous previous;
  for (SeriesPoint& point : out) {
    previous.step += take_varint(at);
    previous.millis += previous.step;
    point.millis = previous.millis;
    const std::int64_t code = take_varint(at);
    if (code == raw_value_mark) {
      point.value = std::bit_cast<double>(take_varint(at));
    } else {
      previous.millionths += code / 2;
      point.value = static_cast<double>(previous.millionths) / millionths_per_unit;
    }
  }
  return out;
}

SortedSeries::SortedSeries(std::vector<SeriesPoint> points, bool is_counter)
    : points_(std::move(points)), is_counter_(is_counter) {
  // Equal times are ordered by value, with NaN last, so that the input's order changes nothing.
  const auto is_before = [](const SeriesPoint& a, const SeriesPoint& b) {
    if (a.millis != b.millis) return a.millis < b.millis;
    return !std::isnan(a.value) && (std::isnan(b.value) || a.value < b.value);
  };
  if (!std::ranges::is_sorted(points_, is_before)) std::ranges::sort(points_, is_before);
  merge_repeats();
}

void SortedSeries::merge_repeats() {
  std::size_t kept = 0;
  double least = 0;
  double merged = 0;
  for (const SeriesPoint& point : points_) {
    if (kept == 0 || points_[kept - 1].millis != point.millis) {
      least = point.value;
      merged = 1;
      points_[kept++] = point;
      continue;
    }
    ++repeats_;
    if (std::isnan(point.value)) continue;
    if (point.value != least) ++conflicts_;
    double& value = points_[kept - 1].value;
    value = is_counter_ ? point.value : value + (point.value - value) / ++merged;
  }
  points_.resize(kept);
}

/// The upper quartile, because the points of two replicas alternate between two distances.
std::int64_t SortedSeries::usual_step() {
  if (usual_step_ > 0 || points_.size() < 2) return usual_step_;
  std::vector<std::int64_t> steps(points_.size() - 1);
  for (std::size_t i = 0; i < steps.size(); ++i)
    steps[i] = points_[i + 1].millis - points_[i].millis;
  const auto quartile = steps.begin() + static_cast<std::ptrdiff_t>((steps.size() - 1) * 3 / 4);
  std::ranges::nth_element(steps, quartile);
  usual_step_ = *quartile;
  return usual_step_;
}

double SortedSeries::advance_to(std::int64_t millis) {
  if (!at_end() && next_time() == millis) return points_[next_++].value;
  if (is_counter_) return no_series_value;
  const std::int64_t step = usual_step();
  const SeriesPoint* const before = next_ == 0 ? nullptr : &points_[next_ - 1];
  const SeriesPoint* const after = at_end() ? nullptr : &points_[next_];
  if (before != nullptr && after != nullptr && after->millis - before->millis <= step + step / 2) {
    const double share = static_cast<double>(millis - before->millis) /
                         static_cast<double>(after->millis - before->millis);
    return before->value + (after->value - before->value) * share;
  }
  if (before != nullptr && millis - before->millis <= step / 2) return before->value;
  if (after != nullptr && after->millis - millis <= step / 2) return after->value;
  return no_series_value;
}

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

namespace {

// Reads Prometheus text and OpenMetrics with timestamps, in any order. A row is a line.

class MetricsSource final : public PrometheusSource {
 public:
  explicit MetricsSource(std::istream& input) : input_(input), cursor_(input) {
    summary_.format = "Prometheus text";
  }

 private:
  /// Bounds the memory of `known_`, because labels such as the pod's name keep changing.
  static constexpr std::size_t known_bytes_max = std::size_t{8} << 20U;

  [[nodiscard]] Result<void> read_input() override;
  [[nodiscard]] Result<void> take_line(std::string_view text);
  [[nodiscard]] Result<std::optional<SeriesUse>> parse(std::string_view text);
  void skip_unreadable(std::string_view text);
  [[nodiscard]] bool has_cut_timestamp();

  std::istream& input_;
  TextCursor cursor_;
  MetricLine metric_;
  /// The series by their name and labels as written, so that these are parsed only once.
  std::map<std::string, SeriesUse, std::less<>> known_;
  std::size_t known_bytes_ = 0;
  double previous_time_ = 0;
  bool has_begun_ = false;
};

Result<void> MetricsSource::read_input() {
  std::string text;
  for (cursor_.skip_whitespace(); !cursor_.at_end(); cursor_.skip_whitespace()) {
    line_ = cursor_.line();
    cursor_.read_line(text, table_line_max + 1);
    DAYMARK_CHECK(take_line(text));
  }
  if (input_.bad()) return fail(errc::file_not_read);
  if (summary_.rows_skipped(SkipReason::damaged) > 0) suspect(errc::exporter_form, {});
  return ok();
}

/// Reads the value and the time into `metric_`. Returns nothing if the line is malformed.
Result<std::optional<SeriesUse>> MetricsSource::parse(std::string_view text) {
  if (text.size() > table_line_max) return std::nullopt;
  const std::string_view labels = text.substr(0, text.rfind('}') + 1);
  if (const auto found = known_.find(labels); found != known_.end()) {
    if (!read_metric_value(text.substr(labels.size()), metric_)) return std::nullopt;
    return found->second;
  }
  if (!read_metric_line(text, metric_).value_or(false)) return std::nullopt;
  DAYMARK_TRY(const SeriesUse series, find_series(metric_));
  // The last brace of a line with an exemplar does not close the labels.
  if (labels.empty() || text.contains('#')) return series;
  known_bytes_ += labels.size() + sizeof(decltype(known_)::value_type);
  if (known_bytes_ <= known_bytes_max) known_.emplace(labels, series);
  return series;
}

/// A shell prompt, a Markdown fence or a title above the metrics holds no data.
void MetricsSource::skip_unreadable(std::string_view text) {
  const bool is_title = text.starts_with("$ ") || text.starts_with("```") ||
                        (!has_begun_ && !text.contains("\"} ") && !text.starts_with("curl: "));
  skip_row(is_title ? SkipReason::title : SkipReason::damaged, text);
}

/// A timestamp that has lost digits is still a number. It is decades too early, or at the end of a
/// file that was cut off it may look like a time in a larger unit.
bool MetricsSource::has_cut_timestamp() {
  constexpr double year_2001 = 1e9;
  if (*metric_.time >= previous_time_ / 2) return false;
  return cursor_.at_end() || (*metric_.time < year_2001 && previous_time_ >= year_2001);
}

Result<void> MetricsSource::take_line(std::string_view text) {
  if (text.starts_with('#')) {
    skip_row(SkipReason::title, text);
    return ok();
  }
  DAYMARK_TRY(const std::optional<SeriesUse> series, parse(text));
  if (!series) {
    skip_unreadable(text);
    return ok();
  }
  has_begun_ = true;
  if (series->points == nullptr) return add_value(*series, {}, text);
  if (!metric_.time || has_cut_timestamp()) {
    suspect(errc::exporter_times, {});
    skip_row(SkipReason::damaged, text);
    return ok();
  }
  previous_time_ = *metric_.time;
  return add_value(*series, {unix_time_of(*metric_.time).value, metric_.value}, text);
}

}  // namespace

std::unique_ptr<SampleSource> open_metrics(std::istream& input) {
  return std::make_unique<MetricsSource>(input);
}

bool begins_as_metrics(std::string_view text) {
  constexpr int lines_max = 20;
  MetricLine metric;
  for (int i = 0; i < lines_max && !text.empty(); ++i) {
    text = trim(text);
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    if (line.starts_with("# HELP ") || line.starts_with("# TYPE ")) return true;
    if (line.contains('{') && read_metric_line(line, metric).value_or(false)) return true;
    text.remove_prefix(line.size());
  }
  return false;
}

}  // namespace daymark::usage::internal
