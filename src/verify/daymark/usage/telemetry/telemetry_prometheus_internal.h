// What the readers of Prometheus text and Prometheus JSON share. Both formats may give one series
// after another, so all values are collected before they are joined into samples.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <istream>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/usage/exporter/exporter_metrics_internal.h"
#include "daymark/usage/telemetry/telemetry_source_internal.h"

namespace daymark::usage::internal {

/// Reads a stream by characters or by lines, and counts the lines. A line ends with LF, CR LF or
/// CR. The stream must outlive the cursor.
class TextCursor {
 public:
  explicit TextCursor(std::istream& input) : input_(input), block_(block_size, '\0') {}

  /// Also true after a read error, which leaves the stream bad.
  [[nodiscard]] bool at_end() { return next_ == end_ && !fill(); }

  /// peek() and advance() require !at_end().
  [[nodiscard]] char peek() const { return *next_; }

  void advance() {
    const char c = *next_++;
    if (c == '\r' || (c == '\n' && previous_ != '\r')) ++line_;
    previous_ = c;
  }

  /// The line of the next character, counted from 1.
  [[nodiscard]] std::uint64_t line() const { return line_; }

  void skip_whitespace() {
    while (!at_end() && (is_line_end(peek()) || peek() == ' ' || peek() == '\t'))
      advance();
  }

  /// Moves to the end of the line, and stores at most `size_max` of its bytes.
  void read_line(std::string& out, std::size_t size_max) {
    out.clear();
    while (!at_end() && !is_line_end(peek())) {
      const char* const begin = next_;
      while (next_ != end_ && *next_ != '\n' && *next_ != '\r')
        ++next_;
      out.append(begin, next_);
      if (out.size() > size_max) out.resize(size_max);
      previous_ = '\0';
    }
  }

 private:
  static constexpr std::size_t block_size = 16'384;

  [[nodiscard]] static bool is_line_end(char c) { return c == '\n' || c == '\r'; }

  [[nodiscard]] bool fill() {
    input_.read(block_.data(), static_cast<std::streamsize>(block_.size()));
    next_ = block_.data();
    end_ = next_ + input_.gcount();
    return next_ != end_;
  }

  std::istream& input_;
  std::string block_;
  const char* next_ = nullptr;
  const char* end_ = nullptr;
  char previous_ = '\0';
  std::uint64_t line_ = 1;
};

struct SeriesPoint {
  std::int64_t millis = 0;  ///< Since 1970.
  double value = 0;         ///< NaN if the exporter had no value.
};

/// Stores points without loss, as differences from the point before. A point of a regular series
/// with up to six decimal places takes two to six bytes.
class PackedSeries {
 public:
  /// Points may come in any order. The time must be between 0 and 2^60.
  void add(const SeriesPoint& point);

  /// Returns the points in the order in which they were added.
  [[nodiscard]] std::vector<SeriesPoint> unpack() const;

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  struct Previous {
    std::int64_t millis = 0;
    std::int64_t step = 0;
    std::int64_t millionths = 0;
  };

  std::string bytes_;
  Previous previous_;
  std::size_t size_ = 0;
};

/// A series in chronological order, with one point for each time.
class SortedSeries {
 public:
  /// Points with the same time become their mean, or for a counter their maximum.
  SortedSeries(std::vector<SeriesPoint> points, bool is_counter);

  /// The number of points that were merged into another, and of those that had another value.
  [[nodiscard]] std::uint64_t repeats() const { return repeats_; }

  [[nodiscard]] std::uint64_t conflicts() const { return conflicts_; }

  [[nodiscard]] bool at_end() const { return next_ == points_.size(); }

  /// The time of the first point that advance_to() has not passed. Requires !at_end().
  [[nodiscard]] std::int64_t next_time() const { return points_[next_].millis; }

  /// Returns the value at a time, or NaN. Times must ascend, and must not be after next_time().
  ///
  /// Series from different queries or scrapes do not have the same times. A gauge is therefore
  /// interpolated between two points, unless a point is missing there.
  [[nodiscard]] double advance_to(std::int64_t millis);

 private:
  void merge_repeats();
  [[nodiscard]] std::int64_t usual_step();

  std::vector<SeriesPoint> points_;
  bool is_counter_;
  std::size_t next_ = 0;
  std::int64_t usual_step_ = 0;  ///< Calculated when it is first needed.
  std::uint64_t repeats_ = 0;
  std::uint64_t conflicts_ = 0;
};

/// The most values of GPU metrics in one recording. The message of errc::prometheus_values states
/// this number.
inline constexpr std::uint64_t prometheus_values_max = 100'000'000;

/// Says whether the values of a series are used, and where they are stored.
struct SeriesUse {
  enum class Kind : std::uint8_t { used, other_metric, partition, no_name, no_gpu };

  Kind kind = Kind::other_metric;
  PackedSeries* points = nullptr;  ///< Set if the series is used.
};

/// The first call of next() reads the whole input. Samples are returned one GPU after another.
class PrometheusSource : public SampleSource {
 public:
  [[nodiscard]] Result<std::optional<Sample>> next() final;

  [[nodiscard]] std::uint64_t line() const final { return line_; }

  [[nodiscard]] bool has(Quantity quantity) const final { return has_.at(quantity); }

 protected:
  /// Passes every row to add_value() or skip_row().
  [[nodiscard]] virtual Result<void> read_input() = 0;

  /// Errors: errc::telemetry_gpus.
  [[nodiscard]] Result<SeriesUse> find_series(const MetricLine& labels);

  /// Accounts for one row. `text` is shown if it is skipped. Errors: errc::prometheus_values.
  [[nodiscard]] Result<void> add_value(const SeriesUse& series, const SeriesPoint& point,
                                       std::string_view text);

  void skip_row(SkipReason reason, std::string_view text);

  /// Records the error to report if no row at all can be used. The first call counts.
  void suspect(Errc code, std::string_view detail);

  std::uint64_t line_ = 0;

 private:
  struct GpuSeries {
    std::map<const GpuMetric*, PackedSeries> by_metric;  ///< The preferred metrics come first.
    bool has_uuid = false;
  };

  struct OpenSeries {
    Quantity quantity = Quantity::power;
    SortedSeries points;
  };

  [[nodiscard]] Result<void> load();
  [[nodiscard]] Result<unsigned> identify(const MetricGpu& gpu, std::string_view cluster);
  void note_skipped_series(SeriesUse::Kind kind, std::string_view text);
  [[nodiscard]] SortedSeries convert(const GpuMetric& metric, const PackedSeries& packed);
  void open_next_gpu();
  [[nodiscard]] std::optional<Sample> join_next_sample();
  void note_repeats();

  std::deque<GpuSeries> series_;  ///< By the GPU's handle.
  std::vector<OpenSeries> open_;  ///< The series of the GPU whose samples are being returned.
  unsigned opened_gpus_ = 0;
  std::array<bool, quantity_count> has_{};
  std::array<bool, 5> is_noted_{};  ///< By SeriesUse::Kind.
  std::optional<Errc> suspected_;
  std::string suspected_detail_;
  std::uint64_t repeats_ = 0;
  std::optional<unsigned> ambiguous_gpu_;
  bool is_loaded_ = false;
};

}  // namespace daymark::usage::internal
