#include "daymark/node/job_shares.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>

#include "daymark/base/text.h"

namespace daymark::node {

namespace {

/// The numbers are from NVIDIA's MIG user guide, under "Supported GPUs".
unsigned compute_slices_of(std::string_view model) {
  constexpr auto smaller = std::to_array<std::pair<std::string_view, unsigned>>(
      {{"a30", 4}, {"rtx pro 6000", 4}, {"rtx pro 5000", 2}, {"rtx pro 4500", 2}});
  const std::string name = ascii_lower(model);
  for (const auto& [word, slices] : smaller)
    if (name.contains(word)) return slices;
  return 7;
}

}  // namespace

std::vector<JobShare> shares_of(std::span<const JobHold> holds) {
  std::map<std::string_view, std::pair<double, std::set<JobId>>> parts;
  std::set<JobId> whole;
  for (const JobHold& hold : holds) {
    if (hold.part.empty()) {
      whole.insert(hold.job);
    } else {
      parts[hold.part].first = hold.fraction;
      parts[hold.part].second.insert(hold.job);
    }
  }
  std::map<JobId, double> fractions;
  double taken = 0;
  for (const auto& [name, part] : parts) {
    taken += part.first;
    for (const JobId& job : part.second)
      fractions[job] += part.first / static_cast<double>(part.second.size());
  }
  double left = 0;
  if (!whole.empty()) {
    const auto count = static_cast<double>(whole.size());
    left = std::max(1 - taken, count / (count + static_cast<double>(fractions.size())));
  }
  for (auto& [job, fraction] : fractions)
    fraction *= taken > 1 - left ? (1 - left) / taken : 1;
  for (const JobId& job : whole)
    fractions[job] += left / static_cast<double>(whole.size());
  std::vector<JobShare> out;
  out.reserve(fractions.size());
  for (const auto& [job, fraction] : fractions)
    out.push_back({job, fraction});
  return out;
}

governor::UsageRequest part_of_reading(const governor::UsageRequest& reading,
                                       const usage::TimeRange& part) {
  const usage::TimeRange whole{reading.start, reading.end};
  if (part == whole) return reading;
  governor::UsageRequest out = reading;
  out.start = part.start;
  out.end = part.end;
  ledger::Sums& use = out.use;
  const std::uint64_t whole_millis = std::max<std::uint64_t>(use.chip_millis.value, 1);
  use.joules.value = usage::prorate(use.joules.value, whole, part);
  use.chip_millis.value = usage::prorate(use.chip_millis.value, whole, part);
  // Operations are rounded down, because the ledger refuses a record above the GPU's peak.
  use.ops_high.value = use.ops_high.value * use.chip_millis.value / whole_millis;
  use.ops_low.value = use.ops_low.value * use.chip_millis.value / whole_millis;
  return out;
}

void divide_reading(const governor::UsageRequest& reading, std::span<const JobShare> shares,
                    std::vector<governor::UsageRequest>& out) {
  const auto length = static_cast<double>((reading.end - reading.start).value);
  UnixMillis done = reading.start;
  const auto add = [&](const JobId& job, UnixMillis end) {
    if (end <= done) return;
    out.push_back(part_of_reading(reading, {done, end}));
    out.back().job = job;
    done = end;
  };
  double sum = 0;
  for (const JobShare& share : shares) {
    sum += share.fraction;
    add(share.job, std::min(reading.start + Millis{std::llround(sum * length)}, reading.end));
  }
  add({}, reading.end);
}

double mig_fraction(unsigned slices, std::string_view model) {
  return std::min(1.0, static_cast<double>(slices) / compute_slices_of(model));
}

double mig_fraction(std::string_view profile, std::string_view model) {
  const auto slices_before = [&](std::string_view unit) {
    const std::size_t at = profile.find(unit);
    const bool has_digit =
        at != std::string_view::npos && at > 0 && profile[at - 1] >= '1' && profile[at - 1] <= '8';
    return has_digit ? static_cast<unsigned>(profile[at - 1] - '0') : 0U;
  };
  const unsigned instance = slices_before("g.");
  if (instance == 0) return 0;
  const unsigned compute = slices_before("c.");
  return mig_fraction(compute == 0 ? instance : compute, model);
}

}  // namespace daymark::node
