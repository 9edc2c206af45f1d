// Input validation, units and tolerances that all estimates share.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/order/lapse.h"

namespace daymark::impact {

inline constexpr double hours_of_year = 8760;
inline constexpr double days_of_year = 365;

struct Limits {
  double least = 0;
  double most = 0;
};

/// The range of fleet sizes. The maximum is ten times the number of GPUs in the world.
inline constexpr Limits chip_limits{1, 1e8};
inline constexpr Limits share_limits{0, 1};

/// Errors: errc::impact_value, which names the option and its limits.
[[nodiscard]] Outcome<void> check_value(const std::string& option, double value, Limits limits);
/// Like check_value(), but also requires a whole number.
[[nodiscard]] Outcome<void> check_count(const std::string& option, double value, Limits limits);
/// Accepts durations from one second to a hundred years. Errors: errc::impact_value.
[[nodiscard]] Outcome<void> check_span(const std::string& option, Millis span);

/// Checks the preconditions of order/lapse.h. Errors: errc::impact_value.
[[nodiscard]] Outcome<void> check_timing(const order::RenewalTiming& timing);

[[nodiscard]] double seconds_in(Millis span);
[[nodiscard]] double hours_in(Millis span);

/// "6 hours"
[[nodiscard]] std::string span_words(Millis span);

[[nodiscard]] Parameter given_number(const std::string& option, double value);
[[nodiscard]] Parameter given_span(const std::string& option, Millis span);

/// Returns the relative tolerance for a simulated value that is based on this many independent
/// events: four standard errors, and at least 5%.
[[nodiscard]] double tolerance_of(double events);

/// Returns the natural logarithm of the binomial coefficient.
[[nodiscard]] double log_ways(double of, double chosen);

/// Appends the seed to the description of a simulation.
[[nodiscard]] std::string with_seed(const std::string& what, std::uint64_t seed);

}  // namespace daymark::impact
