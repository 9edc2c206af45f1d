// Parses a response of Prometheus' query API as a stream, holding one series at a time.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "daymark/usage/telemetry/text_cursor_internal.h"
#include "daymark/usage/telemetry/time_series_internal.h"

namespace daymark::usage::internal {

struct QuerySeries {
  std::uint64_t line = 0;  ///< Where it begins.
  std::vector<std::pair<std::string, std::string>> labels;
  bool has_labels = false;  ///< The member "metric" was read to its end.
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

/// Reads one JSON object, which is a response or a single series. The members of an object may
/// come in any order. Parsing stops if a series has more than `points_max` points.
[[nodiscard]] QueryDocument parse_query_document(TextCursor& cursor, QueryListener& listener,
                                                 std::uint64_t points_max);

}  // namespace daymark::usage::internal
