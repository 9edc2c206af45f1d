// Random numbers for simulations. A seed gives the same sequence with every standard library.
#pragma once

#include <cmath>
#include <cstdint>
#include <random>

namespace daymark::impact {

/// Not thread-safe.
class Rng {
 public:
  explicit Rng(std::uint64_t seed) : engine_(seed) {}

  /// Returns a uniformly distributed number in [0, 1).
  [[nodiscard]] double uniform() {
    constexpr unsigned unused_bits = 11;
    return static_cast<double>(engine_() >> unused_bits) * 0x1p-53;
  }

  [[nodiscard]] bool happens(double probability) { return uniform() < probability; }

  /// Returns a uniformly distributed integer in [0, `count`).
  [[nodiscard]] std::uint64_t below(std::uint64_t count) {
    return static_cast<std::uint64_t>(uniform() * static_cast<double>(count));
  }

  /// Returns an exponentially distributed number, such as the time until the next random event.
  [[nodiscard]] double exponential(double mean) { return -mean * std::log1p(-uniform()); }

  // Names from version 0.2.
  [[nodiscard]] double share() { return uniform(); }

  [[nodiscard]] double wait(double mean) { return exponential(mean); }

 private:
  std::mt19937_64 engine_;
};

}  // namespace daymark::impact
