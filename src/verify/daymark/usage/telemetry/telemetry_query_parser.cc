// Reads one or more responses of Prometheus to /api/v1/query_range as a stream, and holds one
// series at a time. A row is one value of a series, or a line outside the JSON.
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/base/text.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/exporter/exporter_metrics_internal.h"
#include "daymark/usage/telemetry/telemetry_prometheus_internal.h"

namespace daymark::usage::internal {
namespace {

struct QuerySeries {
  std::uint64_t line = 0;  ///< Where it begins.
  std::vector<std::pair<std::string, std::string>> labels;
  bool has_labels = false;  ///< The field "metric" was read completely.
  PackedSeries points;
  std::uint64_t damaged_points = 0;
};

/// Receives the parts of a response.
class QueryListener {
 public:
  QueryListener() = default;
  virtual ~QueryListener() = default;
  QueryListener(const QueryListener&) = delete;
  QueryListener& operator=(const QueryListener&) = delete;
  QueryListener(QueryListener&&) = delete;
  QueryListener& operator=(QueryListener&&) = delete;

  /// Returns false to stop the parser.
  [[nodiscard]] virtual bool on_series(const QuerySeries& series) = 0;
  virtual void on_warning(const std::string& text) = 0;
  virtual void on_error(const std::string& text) = 0;
};

enum class QueryDocument : std::uint8_t {
  response,  ///< It has a list of results, a series or an error.
  other,     ///< It is some other JSON.
  broken,    ///< It is malformed or cut off. The series before that point were reported.
};

/// The JSON parser buffers its input from one string or number to the next, so the input ends for
/// it after this many bytes without either.
constexpr std::size_t query_token_max = std::size_t{1} << 20U;
constexpr std::size_t query_depth_max = 32;

/// Presents a TextCursor to the JSON parser. Any comparison tests for the end.
struct QueryInput {
  // NOLINTBEGIN(readability-identifier-naming): std::iterator_traits requires these names
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = char;
  // NOLINTEND(readability-identifier-naming)

  TextCursor* cursor = nullptr;
  std::size_t* token_size = nullptr;

  char operator*() const { return cursor->peek(); }

  QueryInput& operator++() {
    cursor->advance();
    ++*token_size;
    return *this;
  }

  bool operator==(const QueryInput&) const {
    return *token_size > query_token_max || cursor->at_end();
  }
};

/// Implements the SAX interface of nlohmann::json.
class QueryHandler {
 public:
  QueryHandler(TextCursor& cursor, QueryListener& listener, std::uint64_t points_max)
      : cursor_(cursor), listener_(listener), points_max_(points_max) {}

  [[nodiscard]] QueryDocument parse();

  bool null() { return scalar(std::nullopt); }

  bool boolean(bool value) {
    // VictoriaMetrics reports a partial response in this way.
    if (value && place() == Place::object && key_ == "isPartial") listener_.on_warning(key_);
    return scalar(std::nullopt);
  }

  bool number_integer(std::int64_t value) { return number(static_cast<double>(value)); }

  bool number_unsigned(std::uint64_t value) { return number(static_cast<double>(value)); }

  bool number_float(double value, const std::string&) { return number(value); }

  bool string(std::string& text);

  static bool binary(nlohmann::json::binary_t&) { return false; }

  bool key(std::string& text) {
    token_size_ = 0;
    key_ = text;
    return true;
  }

  bool start_object(std::size_t) { return enter(place_of_object()); }

  bool start_array(std::size_t) { return enter(place_of_array()); }

  bool end_object() { return leave(); }

  bool end_array() { return leave(); }

  static bool parse_error(std::size_t, const std::string&, const nlohmann::json::exception&) {
    return false;
  }

 private:
  /// An `object` is a response, its field "data" or a series. A `list` contains such objects.
  enum class Place : std::uint8_t { list, object, labels, points, point, warnings, other };

  [[nodiscard]] Place place() const { return places_.back(); }

  [[nodiscard]] Place place_of_object() const;
  [[nodiscard]] Place place_of_array() const;
  [[nodiscard]] bool enter(Place next);
  [[nodiscard]] bool leave();
  [[nodiscard]] bool number(double value);
  [[nodiscard]] bool scalar(std::optional<double> value);
  [[nodiscard]] bool end_point();
  [[nodiscard]] bool report();

  TextCursor& cursor_;
  QueryListener& listener_;
  std::uint64_t points_max_;
  std::size_t token_size_ = 0;
  std::vector<Place> places_{Place::list};
  std::string key_;
  std::optional<QuerySeries> series_;
  std::optional<std::string> error_;
  std::size_t point_size_ = 0;
  std::optional<double> point_time_;
  std::optional<double> point_value_;
  bool is_response_ = false;
};

QueryHandler::Place QueryHandler::place_of_object() const {
  if (place() == Place::list) return Place::object;
  if (place() != Place::object) return Place::other;
  if (key_ == "data") return Place::object;
  return key_ == "metric" ? Place::labels : Place::other;
}

QueryHandler::Place QueryHandler::place_of_array() const {
  if (place() == Place::points) return Place::point;
  if (place() == Place::list) return Place::list;
  if (place() != Place::object) return Place::other;
  if (key_ == "result") return Place::list;
  if (key_ == "values") return Place::points;
  if (key_ == "value") return Place::point;
  return key_ == "warnings" ? Place::warnings : Place::other;
}

bool QueryHandler::enter(Place next) {
  // A container in the place of a point or a number is damage.
  if (next == Place::other && !scalar(std::nullopt)) return false;
  const bool is_in_series = next == Place::labels || next == Place::points || next == Place::point;
  if (is_in_series && !series_) series_.emplace().line = cursor_.line();
  if (is_in_series || (next == Place::list && place() == Place::object)) is_response_ = true;
  if (next == Place::point) point_size_ = 0;
  places_.push_back(next);
  return places_.size() <= query_depth_max;
}

bool QueryHandler::leave() {
  const Place left = place();
  places_.pop_back();
  if (left == Place::point) return end_point();
  if (left == Place::labels) series_->has_labels = true;
  return left != Place::object || report();
}

bool QueryHandler::number(double value) {
  token_size_ = 0;
  return scalar(value);
}

bool QueryHandler::scalar(std::optional<double> value) {
  if (place() == Place::points) ++series_->damaged_points;
  if (place() == Place::point) (point_size_++ == 0 ? point_time_ : point_value_) = value;
  return true;
}

bool QueryHandler::string(std::string& text) {
  token_size_ = 0;
  if (place() == Place::point) return scalar(metric_number(text));
  if (place() == Place::labels) {
    series_->labels.emplace_back(key_, text);
    return series_->labels.size() <= metric_labels_max;
  }
  if (place() == Place::warnings) listener_.on_warning(text);
  if (place() == Place::object && key_ == "error") error_ = text;
  if (place() == Place::object && key_ == "status" && text == "error" && !error_) error_ = text;
  return scalar(std::nullopt);
}

/// A point is [1435781430.781, "412.5"].
bool QueryHandler::end_point() {
  const bool has_time = point_time_ && *point_time_ >= 0 && *point_time_ < metric_time_end;
  if (point_size_ == 2 && has_time && point_value_) {
    series_->points.add({unix_time_of(*point_time_).value, *point_value_});
  } else {
    ++series_->damaged_points;
  }
  return series_->points.size() <= points_max_;
}

/// Reports the series or the error of the object that has ended.
bool QueryHandler::report() {
  if (error_) {
    is_response_ = true;
    listener_.on_error(*std::exchange(error_, std::nullopt));
  }
  return !series_ || listener_.on_series(*std::exchange(series_, std::nullopt));
}

QueryDocument QueryHandler::parse() {
  const QueryInput input{&cursor_, &token_size_};
  const bool must_end = false;
  const bool is_whole =
      nlohmann::json::sax_parse(input, input, this, nlohmann::json::input_format_t::json, must_end);
  if (!report() || !is_whole) return QueryDocument::broken;
  return is_response_ ? QueryDocument::response : QueryDocument::other;
}

/// Reads one JSON object, which is a response or a single series. The fields of an object may come
/// in any order. Parsing stops if a series has more than `points_max` points.
QueryDocument parse_query_document(TextCursor& cursor, QueryListener& listener,
                                   std::uint64_t points_max) {
  return QueryHandler(cursor, listener, points_max).parse();
}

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
