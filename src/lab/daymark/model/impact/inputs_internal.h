// What all questions of this module share: checks of what is asked with, units, tolerances.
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

/// Of a fleet: ten times all accelerators that there are.
inline constexpr Limits chip_limits{1, 1e8};
inline constexpr Limits share_limits{0, 1};

/// Errors: errc::impact_value with the option and its limits.
[[nodiscard]] Outcome<void> check_value(const std::string& option, double value, Limits limits);
/// The same of a whole number.
[[nodiscard]] Outcome<void> check_count(const std::string& option, double value, Limits limits);
/// From a second to a hundred years. Errors: errc::impact_value.
[[nodiscard]] Outcome<void> check_span(const std::string& option, Millis span);

/// What order/lapse.h takes. Errors: errc::impact_value.
[[nodiscard]] Outcome<void> check_timing(const order::RenewalTiming& timing);

[[nodiscard]] double seconds_in(Millis span);
[[nodiscard]] double hours_in(Millis span);

/// "6 hours"
[[nodiscard]] std::string span_words(Millis span);

[[nodiscard]] Parameter given_number(const std::string& option, double value);
[[nodiscard]] Parameter given_span(const std::string& option, Millis span);

/// How far a simulated figure may lie from the true one that rests on so many independent events:
/// four standard errors, at least 5 %.
[[nodiscard]] double tolerance_of(double events);

/// The natural logarithm of how many ways there are to choose so many of so many.
[[nodiscard]] double log_ways(double of, double chosen);

/// "10,000 chips one by one, seed 1"
[[nodiscard]] std::string with_seed(const std::string& what, std::uint64_t seed);

}  // namespace daymark::impact
