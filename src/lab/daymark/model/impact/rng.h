// Draws for simulations: one seed gives the same draws with every standard library.
#pragma once

#include <cmath>
#include <cstdint>
#include <random>

namespace daymark::impact {

/// Not thread-safe.
class Rng {
 public:
  explicit Rng(std::uint64_t seed) : engine_(seed) {}

  /// Evenly spread from 0 up to 1, which it never is.
  [[nodiscard]] double share() {
    constexpr unsigned unused_bits = 11;
    return static_cast<double>(engine_() >> unused_bits) * 0x1p-53;
  }

  [[nodiscard]] bool happens(double probability) { return share() < probability; }

  /// From 0 up to `count` - 1.
  [[nodiscard]] std::uint64_t below(std::uint64_t count) {
    return static_cast<std::uint64_t>(share() * static_cast<double>(count));
  }

  /// The time until something that comes at random, once in `mean` on average.
  [[nodiscard]] double wait(double mean) { return -mean * std::log1p(-share()); }

 private:
  std::mt19937_64 engine_;
};

}  // namespace daymark::impact
