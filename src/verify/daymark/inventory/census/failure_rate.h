// How many accelerators fall silent honestly: whoever counts the missing must know it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::census {

/// Failures that somebody counted (data/fleet/README.md).
struct FailureRate {
  double failures = 0;
  double device_days = 0;
  std::string source;
  std::string date;  ///< of the source

  /// Share of devices that fail in 365 days.
  [[nodiscard]] double yearly() const;
};

/// The first row of a table with the columns failures, devices, days, source and source_date.
/// Errors: errc::csv_malformed, errc::census_rate.
[[nodiscard]] Outcome<FailureRate> read_failure_rate(std::string_view table,
                                                     const std::string& subject);

/// A rate that its user knows, without a doubt about it.
[[nodiscard]] FailureRate known_rate(double yearly);

/// Probability that a device fails within a span; 0 for none.
[[nodiscard]] double share_failing(const FailureRate& rate, Millis span);

/// How many of a group fail by themselves.
struct ExpectedFailures {
  double expected = 0;
  std::size_t low = 0;   ///< in 39 of 40 cases there are at least so many
  std::size_t high = 0;  ///< and in 39 of 40 at most so many
};

/// Of `devices` that fail apart from each other, each with the probability `share`. The bounds hold
/// at both ends of what the count behind the rate leaves open.
[[nodiscard]] ExpectedFailures honest_failures(std::size_t devices, double share,
                                               const FailureRate& rate);

}  // namespace daymark::census
