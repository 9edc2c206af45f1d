// Stores the points of a time series compactly, and looks up its value at any time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace daymark::usage::internal {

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

}  // namespace daymark::usage::internal
