// Estimates how many GPUs fail for ordinary reasons, which is needed to interpret a count of silent
// or missing GPUs.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::census {

/// An observed failure count and its source (data/fleet/README.md).
struct FailureRate {
  double failures = 0;
  double device_days = 0;
  std::string source;
  std::string date;  ///< The date of the source.

  /// Returns the share of devices that fail in 365 days.
  [[nodiscard]] double yearly() const;
};

/// Reads the first row of a table with the columns failures, devices, days, source and source_date.
/// Errors: errc::csv_malformed, errc::census_rate.
[[nodiscard]] Outcome<FailureRate> read_failure_rate(std::string_view table,
                                                     const std::string& subject);

/// Returns a rate that is treated as exact, without statistical uncertainty.
[[nodiscard]] FailureRate known_rate(double yearly);

/// Returns the probability that a device fails within `span`, or 0 for an empty span.
[[nodiscard]] double share_failing(const FailureRate& rate, Millis span);

/// The number of ordinary failures to expect in a group.
struct ExpectedFailures {
  double expected = 0;
  std::size_t low = 0;   ///< The 2.5 % quantile.
  std::size_t high = 0;  ///< The 97.5 % quantile.
};

/// Assumes that each of `devices` fails independently with probability `share`. The bounds also
/// allow for the uncertainty of the observed count behind `rate`.
[[nodiscard]] ExpectedFailures expected_failures(std::size_t devices, double share,
                                                 const FailureRate& rate);

// Names from version 0.2.
[[nodiscard]] inline ExpectedFailures honest_failures(std::size_t devices, double share,
                                                      const FailureRate& rate) {
  return expected_failures(devices, share, rate);
}

}  // namespace daymark::census
