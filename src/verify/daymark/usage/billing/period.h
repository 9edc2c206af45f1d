// The calendar days that a statement covers. A period lists its own midnights, so a verifier needs
// no time zone database.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/input/cell_time.h"
#include "daymark/usage/billing/summary.h"

namespace daymark::billing {

inline constexpr std::size_t period_days_max = 366;

/// The first moment of a calendar day.
struct Midnight {
  UnixMillis time;
  Millis offset;  ///< How far local time is ahead of UTC.

  friend bool operator==(const Midnight&, const Midnight&) = default;
};

struct Period {
  std::string zone;
  std::vector<Midnight> midnights;  ///< One more than the period has days.

  friend bool operator==(const Period&, const Period&) = default;

  [[nodiscard]] TimeRange range() const { return {midnights.front().time, midnights.back().time}; }

  [[nodiscard]] std::size_t days() const { return midnights.size() - 1; }

  [[nodiscard]] TimeRange range_of(std::size_t day) const {
    return {midnights.at(day).time, midnights.at(day + 1).time};
  }

  /// The local date of a day, such as "2027-03-01".
  [[nodiscard]] std::string date_of(std::size_t day) const;
};

/// Calendar days, counted like Day. Both are included.
struct DateRange {
  Day first = 0;
  Day last = 0;
};

/// `dates` must have 1 to `period_days_max` days, and begin after 1970.
[[nodiscard]] Period period_of(const DateRange& dates, std::string zone, const ZoneOffset& offset);

/// Reads "2027-03" or "2027-03-15". Returns nothing for any other text.
[[nodiscard]] std::optional<DateRange> dates_named(std::string_view text);

[[nodiscard]] std::vector<Byte> print_period(const Period& period);
/// Errors: errc::cbor_*.
[[nodiscard]] Result<Period> parse_period(ByteView encoded);

}  // namespace daymark::billing
