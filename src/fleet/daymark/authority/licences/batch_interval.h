// Chooses the time between licence batches, so that a large fleet's archive stays small.
#pragma once

#include <algorithm>
#include <cstdint>

#include "daymark/order/charter.h"

namespace daymark::authority {

/// Every batch has a leaf for every GPU, so the interval grows by an hour for this many of them.
inline constexpr std::uint64_t gpus_per_batch_hour = 7'000;

/// It is at least an hour. Beyond that, it is never more than an eighth of the shortest licence, or
/// a quarter of the charter's grace or renewal period, so that no GPU comes close to stopping.
[[nodiscard]] constexpr Millis batch_interval(std::uint64_t gpus, Millis validity,
                                              const order::Bounds& bounds) {
  const auto by_size = static_cast<std::int64_t>(gpus * 3'600'000 / gpus_per_batch_hour);
  const std::int64_t safe =
      std::min({validity.value / 8, bounds.grace.value / 4, bounds.renewal.value / 4});
  return std::max(hours(1), Millis{std::min(by_size, safe)});
}

}  // namespace daymark::authority
