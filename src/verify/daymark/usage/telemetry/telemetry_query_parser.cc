#include <cstddef>
#include <iterator>
#include <optional>

#include <nlohmann/json.hpp>

#include "daymark/base/input/cell_time.h"
#include "daymark/usage/exporter/exporter_page_line_internal.h"
#include "daymark/usage/telemetry/telemetry_query_parser_internal.h"

namespace daymark::usage::internal {

namespace {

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
  /// An `object` is a response, its member "data" or a series. A `list` contains such objects.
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

}  // namespace

QueryDocument parse_query_document(TextCursor& cursor, QueryListener& listener,
                                   std::uint64_t points_max) {
  return QueryHandler(cursor, listener, points_max).parse();
}

}  // namespace daymark::usage::internal
