#include "daymark/inventory/census/failure_rate.h"

#include <algorithm>
#include <cmath>

#include "daymark/base/errors.h"
#include "daymark/base/input/named_table.h"
#include "daymark/inventory/list/errors.h"

namespace daymark::census {

namespace {

constexpr double days_of_year = 365;
constexpr double millis_of_day = 86'400'000;
constexpr double tail = 0.025;
constexpr double deviations_of_tail = 1.96;

/// Returns a quantile of the binomial distribution. It works outwards from the mode to avoid
/// underflow.
std::size_t binomial_quantile(std::size_t devices, double share, double probability) {
  if (share <= 0 || devices == 0) return 0;
  if (share >= 1) return devices;
  const auto n = static_cast<double>(devices);
  const double odds = share / (1 - share);
  const auto middle = static_cast<std::size_t>(std::min(n, std::floor((n + 1) * share)));
  constexpr double negligible = 1e-12;
  // The weights are relative to that of the mode.
  std::vector<double> below;
  double weight = 1;
  for (std::size_t k = middle; k > 0 && weight > negligible; --k) {
    const auto at = static_cast<double>(k);
    weight *= at / ((n - at + 1) * odds);
    below.push_back(weight);
  }
  std::vector<double> weights(below.rbegin(), below.rend());
  weights.push_back(1);
  weight = 1;
  for (std::size_t k = middle; k < devices && weight > negligible; ++k) {
    const auto at = static_cast<double>(k);
    weight *= (n - at) * odds / (at + 1);
    weights.push_back(weight);
  }
  double all = 0;
  for (const double one : weights)
    all += one;
  double sum = 0;
  std::size_t out = middle - below.size();
  for (const double one : weights) {
    sum += one;
    if (sum >= probability * all) return out;
    ++out;
  }
  return std::min(out, devices);
}

}  // namespace

double FailureRate::yearly() const {
  return device_days > 0 ? failures / device_days * days_of_year : 0;
}

Outcome<FailureRate> read_failure_rate(std::string_view table, const std::string& subject) {
  NamedTable rows(table, subject);
  DAYMARK_CHECK(
      rows.open({{{"failures"}}, {{"devices"}}, {{"days"}}, {{"source"}}, {{"source_date"}}}));
  DAYMARK_TRY(const bool any, rows.next());
  if (!any) return refuse(errc::census_rate, subject);
  const auto failures = rows.number(0);
  const auto devices = rows.number(1);
  const auto days = rows.number(2);
  const bool is_whole = failures && devices && days && *failures > 0 && *devices > 0 && *days > 0;
  if (!is_whole) return refuse(errc::census_rate, subject);
  return FailureRate{*failures, *devices * *days, std::string(rows.cell(3)),
                     std::string(rows.cell(4))};
}

FailureRate known_rate(double yearly) {
  // A huge observed count makes the statistical uncertainty negligible.
  constexpr double many = 1e12;
  return {.failures = yearly * many, .device_days = many * days_of_year, .source = {}, .date = {}};
}

double share_failing(const FailureRate& rate, Millis span) {
  const double days = static_cast<double>(std::max<std::int64_t>(span.value, 0)) / millis_of_day;
  return -std::expm1(-rate.yearly() / days_of_year * days);
}

ExpectedFailures expected_failures(std::size_t devices, double share, const FailureRate& rate) {
  const double doubt = rate.failures > 0 ? deviations_of_tail / std::sqrt(rate.failures) : 0;
  const double least = share * std::max(0.0, 1 - doubt);
  const double most = std::min(1.0, share * (1 + doubt));
  return {.expected = static_cast<double>(devices) * share,
          .low = binomial_quantile(devices, least, tail),
          .high = binomial_quantile(devices, most, 1 - tail)};
}

}  // namespace daymark::census
