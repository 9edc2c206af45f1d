#include "daymark/inventory/stocktake/sample.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "daymark/inventory/stocktake/totals.h"

namespace daymark::stocktake {

std::size_t tolerated_count(std::size_t population, const SamplePlan& plan) {
  return static_cast<std::size_t>(
      std::ceil(static_cast<double>(population) * plan.tolerance / 100));
}

std::size_t sample_size(std::size_t population, const SamplePlan& plan) {
  return draws_to_find(tolerated_count(population, plan), population, plan.confidence);
}

std::size_t draws_to_find(std::size_t marked, std::size_t population, double confidence) {
  // The margin prevents a rounding error from rejecting a probability that equals the risk.
  const double risk = ((100 - confidence) / 100) * (1 + 1e-9);
  const std::size_t there = population - marked;
  double all_found = 1;
  std::size_t size = 0;
  for (; size < population && all_found > risk; ++size)
    all_found *= static_cast<double>(there - size) / static_cast<double>(population - size);
  return size;
}

Sample draw_sample(const StocktakeResult& result, const SamplePlan& plan) {
  std::vector<std::pair<Digest, const GpuResult*>> lots;
  for (const GpuResult& one : result.accelerators) {
    if (!is_row(one) || basis_of(one).shown() == 0) continue;
    const std::string name = one.chassis + '\n' + one.serial + '\n' + one.uuid;
    lots.emplace_back(hash_serial(result.sample_seed, name), &one);
  }
  std::ranges::sort(lots);
  Sample out{lots.size(), {}};
  lots.resize(sample_size(lots.size(), plan));
  for (const auto& [lot, one] : lots)
    out.drawn.push_back(one);
  std::ranges::stable_sort(out.drawn, {}, [](const GpuResult* one) {
    return std::tie(one->hall, one->host, one->serial);
  });
  return out;
}

}  // namespace daymark::stocktake
