// Reads Prometheus text and OpenMetrics with timestamps, in any order. A row is a line.
#include <algorithm>
#include <functional>
#include <map>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_prometheus_internal.h"
#include "daymark/usage/telemetry/text_cursor_internal.h"

namespace daymark::usage::internal {

namespace {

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
