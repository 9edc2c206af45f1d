// When servers are away, for the whole fleet alike.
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

/// Who is away during one step.
struct OutageState {
  bool authority = false;
  bool log = false;
  std::array<bool, witness_count> witnesses{};
  std::array<bool, beacon_count> beacons{};

  /// Whether licences can be issued: two of three witnesses are the quorum.
  [[nodiscard]] bool issues() const;
  /// Whether a chip learns the time: from three of four beacons.
  [[nodiscard]] bool tells_time() const;
};

/// Numbers from 0 to below 1 from a seed, the same everywhere.
class Rng {
 public:
  /// Streams of one seed with different names don't repeat each other.
  Rng(std::uint64_t seed, std::uint64_t stream);

  [[nodiscard]] double draw();
  /// A seed for something else.
  [[nodiscard]] std::uint64_t seed();
  /// Until the next event of a kind that comes `per_hour` times an hour; far off where it never
  /// does.
  [[nodiscard]] Millis wait(double per_hour);
  /// Exponentially distributed.
  [[nodiscard]] Millis lasting(Millis mean);

 private:
  std::uint64_t state_;
};

/// Nonces, salts and keys of a simulated fleet, which protect nothing: a tenth of the time went
/// into better ones.
class FastRandom final : public Random {
 public:
  explicit FastRandom(std::uint64_t seed) : dice_(seed, 0) {}

  void fill(MutableBytes out) override;

 private:
  Rng dice_;
};

/// One entry for each step of the span.
[[nodiscard]] std::vector<OutageState> draw_outages(const TwinPlan& plan);

}  // namespace daymark::twin
