// Dates and times in the cells of a table, as people, spreadsheets and tools write them.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/units.h"

namespace daymark {

/// Returns how far a zone's time is ahead of UTC. Readers take an empty function for UTC.
using ZoneOffset = std::function<Millis(UnixMillis time)>;

/// Converts seconds, milliseconds, microseconds or nanoseconds since 1970, told apart by size.
[[nodiscard]] UnixMillis unix_time_of(double count);

/// What the times in a table have left open so far.
struct TimeGaps {
  bool zone = false;       ///< A time had no offset, and no zone was given.
  bool zone_name = false;  ///< Such a time had a name such as "CST", which several zones have.
  bool date = false;       ///< A time had no date or no year.
  bool order = false;      ///< Day and month can be exchanged in every date.
};

/// Reads the times of one table. Not thread-safe.
class TimeParser {
 public:
  explicit TimeParser(ZoneOffset zone = {}) : zone_(std::move(zone)) {}

  /// Reads ISO 8601, "2026/01/05 10:00:00.120", "20260105100000", "1/5/2026 10:00:00 AM", the
  /// output of `date` in English or Chinese, and a time without a date, which may pass midnight.
  /// Differences between the results are always right. They are times since 1970 if gaps() has
  /// nothing, once correction() is added.
  [[nodiscard]] std::optional<Millis> read(std::string_view text);

  /// Reads a number such as 46388.41667, by which a spreadsheet counts days. `text` is that number.
  [[nodiscard]] std::optional<Millis> read_serial_date(std::string_view text, double number);

  [[nodiscard]] const TimeGaps& gaps() const { return gaps_; }

  /// It is not zero if a later date showed that the first one has its day before its month.
  [[nodiscard]] Millis correction() const { return correction_; }

 private:
  using Date = std::array<int, 3>;

  [[nodiscard]] std::optional<std::int64_t> day_of_either_order(const Date& date);
  [[nodiscard]] Millis to_utc(Millis local);

  ZoneOffset zone_;
  TimeGaps gaps_;
  Millis correction_;
  std::string last_text_;
  std::optional<Millis> last_;
  std::optional<Date> first_date_;  ///< The first date whose year is last.
  std::optional<bool> is_day_first_;
  bool has_serial_dates_ = false;
};

struct CellDate {
  Millis start;  ///< Since 1970.
  bool has_year = true;
};

/// Reads a time, a day, or a period such as "2026-03", "March 2026", "Q1 2026" or "3月". A mere
/// number is not a date. `is_day_first` decides for a date such as 1/3/2026.
[[nodiscard]] std::optional<CellDate> read_date(std::string_view cell, bool is_day_first,
                                                const ZoneOffset& zone = {});

}  // namespace daymark
