// The fleet-wide schedule of server outages, and the simulation's random number generators.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/sim/twin/plan.h"

namespace daymark::twin {

inline constexpr std::size_t witness_count = 3;
inline constexpr std::size_t beacon_count = 4;

[[nodiscard]] constexpr double in_hours(Millis span) {
  return static_cast<double>(span.value) / 3'600'000;
}

[[nodiscard]] constexpr Millis times(Millis span, std::uint64_t count) {
  return {span.value * static_cast<std::int64_t>(count)};
}

/// Which servers are down during one step.
struct OutageState {
  bool authority = false;
  bool log = false;
  std::array<bool, witness_count> witnesses{};
  std::array<bool, beacon_count> beacons{};

  /// Whether licences can be issued, which needs the authority, the log and two of three witnesses.
  [[nodiscard]] bool issues() const;
  /// Whether chips can learn the time, which needs three of four beacons.
  [[nodiscard]] bool tells_time() const;
};

/// A seeded random number generator that gives the same sequence on every platform.
class Rng {
 public:
  /// Different streams of the same seed are independent.
  Rng(std::uint64_t seed, std::uint64_t stream);

  [[nodiscard]] double draw();
  /// Returns a seed for another generator.
  [[nodiscard]] std::uint64_t seed();
  /// Draws the time until the next event that occurs `per_hour` times an hour on average. A rate of
  /// zero gives a time beyond any simulation.
  [[nodiscard]] Millis wait(double per_hour);
  /// Draws an exponentially distributed duration.
  [[nodiscard]] Millis lasting(Millis mean);

 private:
  std::uint64_t state_;
};

/// A fast, insecure source for the nonces, salts and keys of a simulated fleet. They protect
/// nothing, and a cryptographic generator would take a tenth of the run time.
class FastRandom final : public Random {
 public:
  explicit FastRandom(std::uint64_t seed) : rng_(seed, 0) {}

  void fill(MutableBytes out) override;

 private:
  Rng rng_;
};

/// Returns one entry for each step of the simulation.
[[nodiscard]] std::vector<OutageState> draw_outages(const TwinPlan& plan);

}  // namespace daymark::twin
