// Reads one or more responses of Prometheus to /api/v1/query_range. A row is one value of a series,
// or a line outside the JSON.
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_prometheus_internal.h"
#include "daymark/usage/telemetry/telemetry_query_parser_internal.h"

namespace daymark::usage::internal {

namespace {

class QuerySource final : public PrometheusSource, private QueryListener {
 public:
  explicit QuerySource(std::istream& input) : input_(input), cursor_(input) {
    summary_.format = "Prometheus JSON";
  }

 private:
  static constexpr std::size_t message_bytes_max = 200;
  static constexpr std::size_t messages_max = 10;

  [[nodiscard]] Result<void> read_input() override;
  void read_document();
  void skip_line();
  [[nodiscard]] Result<void> take_series(const QuerySeries& series);
  void note_message(const char* name, const Phrase& phrase, std::string_view text);

  [[nodiscard]] bool on_series(const QuerySeries& series) override {
    status_ = take_series(series);
    return status_.has_value();
  }

  void on_warning(const std::string& text) override {
    note_message("prometheus_warning", recording_phrase::server_warning, text);
  }

  void on_error(const std::string& text) override {
    line_ = cursor_.line();
    suspect(errc::prometheus_failed, text);
    note_message("prometheus_error", recording_phrase::server_error, text);
  }

  std::istream& input_;
  TextCursor cursor_;
  Result<void> status_ = ok();
  bool has_begun_ = false;
};

void QuerySource::note_message(const char* name, const Phrase& phrase, std::string_view text) {
  if (summary_.notes.size() >= messages_max) return;
  summary_.add_note(
      {name, phrase.format_all(sanitise(utf8_prefix(text, message_bytes_max))), true});
}

Result<void> QuerySource::take_series(const QuerySeries& series) {
  line_ = series.line;
  MetricLine metric;
  std::string text;
  for (const auto& [name, value] : series.labels) {
    metric.labels.push_back({name, value});
    if (name != "__name__")
      text += fmt::format("{}{}=\"{}\"", text.empty() ? "" : ",", name, value);
  }
  metric.name = metric.label("__name__");
  text = fmt::format("{}{{{}}}", metric.name, text);
  const std::uint64_t points = series.points.size();
  const std::uint64_t damaged = series.damaged_points + (series.has_labels ? 0 : points);
  for (std::uint64_t i = 0; i < damaged; ++i)
    skip_row(SkipReason::damaged, text);
  if (!series.has_labels || points == 0) {
    suspect(errc::exporter_answer, {});
    return ok();
  }
  DAYMARK_TRY(const SeriesUse use, find_series(metric));
  for (const SeriesPoint& point : series.points.unpack())
    DAYMARK_CHECK(add_value(use, point, text));
  return ok();
}

void QuerySource::read_document() {
  const QueryDocument document = parse_query_document(cursor_, *this, prometheus_values_max);
  has_begun_ = true;
  if (document == QueryDocument::response || !status_) return;
  line_ = cursor_.line();
  suspect(errc::exporter_answer, {});
  std::string rest;
  if (document == QueryDocument::broken) cursor_.read_line(rest, message_bytes_max);
  skip_row(SkipReason::damaged, rest.empty() ? "…" : rest);
}

/// A shell prompt, a Markdown fence or a title above the JSON holds no data. Any other text is
/// what remains of a response, or an error message in its place.
void QuerySource::skip_line() {
  line_ = cursor_.line();
  std::string text;
  cursor_.read_line(text, message_bytes_max);
  const bool is_title = text.starts_with("$ ") || text.starts_with("```") ||
                        (!has_begun_ && !text.starts_with("curl: "));
  skip_row(is_title ? SkipReason::title : SkipReason::damaged, text);
}

Result<void> QuerySource::read_input() {
  bool expects_more = false;
  for (cursor_.skip_whitespace(); status_ && !cursor_.at_end(); cursor_.skip_whitespace()) {
    const char first = cursor_.peek();
    expects_more = first == ',';
    // After damage, reading resumes at the next line that begins an object, such as a series.
    if (first == '{') {
      read_document();
    } else if (first == '[' || first == ',' || first == ']') {
      // The responses or series may be the elements of an array.
      cursor_.advance();
    } else {
      skip_line();
    }
  }
  if (expects_more) skip_row(SkipReason::damaged, "…");
  return input_.bad() ? fail(errc::file_not_read) : status_;
}

}  // namespace

Result<std::unique_ptr<SampleSource>> open_query(std::istream& input) {
  return std::make_unique<QuerySource>(input);
}

bool begins_as_query(std::string_view text) {
  constexpr int lines_max = 20;
  for (int i = 0; i < lines_max && !text.empty(); ++i) {
    text = trim(text);
    const std::string_view start = text.starts_with('[') ? trim(text.substr(1)) : text;
    const bool has_member = start.starts_with('{') && trim(start.substr(1)).starts_with('"');
    if (has_member || (i == 0 && text.starts_with('{'))) return true;
    text.remove_prefix(std::min(text.find_first_of("\r\n"), text.size()));
  }
  return false;
}

}  // namespace daymark::usage::internal
