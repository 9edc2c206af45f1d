#include <algorithm>
#include <cmath>
#include <numbers>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/model/impact/errors.h"
#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/number_format.h"

namespace daymark::impact {

namespace {

/// Uses Stirling's series, which has full precision from `series_from` upwards. std::lgamma is not
/// thread-safe.
double log_factorial(double n) {
  constexpr double series_from = 16;
  double below = 0;
  while (n < series_from) {
    ++n;
    below += std::log(n);
  }
  const double square = n * n;
  const double series = (1.0 / 12 - (1.0 / 360 - 1.0 / 1260 / square) / square) / n;
  return n * std::log(n) - n + std::log(2 * std::numbers::pi * n) / 2 + series - below;
}

}  // namespace

Outcome<void> check_value(const std::string& option, double value, Limits limits) {
  // Written so that NaN fails.
  const bool fits = value >= limits.least && value <= limits.most;
  if (fits) return {};
  return refuse(errc::impact_value, option,
                fmt::format("{} is {:g}, but it must be between {:g} and {:g}.", option, value,
                            limits.least, limits.most));
}

Outcome<void> check_count(const std::string& option, double value, Limits limits) {
  DAYMARK_CHECK(check_value(option, value, limits));
  if (value == std::floor(value)) return {};
  return refuse(errc::impact_value, option,
                fmt::format("{} must be a whole number, but it is {:g}.", option, value));
}

Outcome<void> check_span(const std::string& option, Millis span) {
  constexpr Millis longest = days(36'525);
  if (span >= seconds(1) && span <= longest) return {};
  return refuse(errc::impact_value, option, option + " must be between 1 second and 100 years.");
}

Outcome<void> check_timing(const order::RenewalTiming& timing) {
  DAYMARK_CHECK(check_span("--renewal", timing.renewal));
  DAYMARK_CHECK(check_span("--validity", timing.validity));
  if (timing.renewal > timing.validity) {
    return refuse(errc::impact_value, "--renewal",
                  "--renewal must not be longer than --validity, because a GPU has to renew before "
                  "its licence expires.");
  }
  // A grace period of zero is valid.
  return timing.grace == Millis{} ? Outcome<void>() : check_span("--grace", timing.grace);
}

double seconds_in(Millis span) {
  constexpr double millis_per_second = 1000;
  return static_cast<double>(span.value) / millis_per_second;
}

double hours_in(Millis span) {
  constexpr double seconds_per_hour = 3600;
  return seconds_in(span) / seconds_per_hour;
}

std::string span_words(Millis span) {
  return time_words(seconds_in(span));
}

Parameter given_number(const std::string& option, double value) {
  return {option, fmt::format("{:.10g}", value)};
}

Parameter given_span(const std::string& option, Millis span) {
  return {option, to_words(span)};
}

double tolerance_of(double events) {
  constexpr double least = 0.05;
  constexpr double deviations = 4;
  return events > 0 ? std::clamp(deviations / std::sqrt(events), least, 1.0) : 1;
}

double log_ways(double of, double chosen) {
  return log_factorial(of) - log_factorial(chosen) - log_factorial(of - chosen);
}

std::string with_seed(const std::string& what, std::uint64_t seed) {
  return fmt::format("{}, seed {}", what, seed);
}

}  // namespace daymark::impact
