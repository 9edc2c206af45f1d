// The clock of tests and simulations.
#pragma once

#include <atomic>
#include <cstdint>

#include "daymark/base/time.h"

namespace daymark {

/// A clock that moves only when its owner moves it. Safe from several threads, unless it follows
/// a variable that another thread writes.
class ManualClock final : public Clock {
 public:
  explicit ManualClock(UnixMillis start = {1'700'000'000'000}) : elapsed_(start.value) {}

  /// A clock that shows the current value of `time`, which must outlive it.
  explicit ManualClock(const UnixMillis* time) : followed_(time) {}

  [[nodiscard]] UnixMillis now() override { return {reading() + skew_.load()}; }

  [[nodiscard]] TickMillis tick() override {
    elapsed_ += step_per_tick_.load();
    return {reading()};
  }

  /// Moves both the wall clock and the monotonic clock.
  void advance(Millis span) { elapsed_ += span.value; }

  void set(UnixMillis time) { elapsed_ += time.value - reading(); }

  /// Makes the wall clock wrong by `skew`, as setting a machine's date does. tick() is unaffected.
  void set_skew(Millis skew) { skew_ = skew.value; }

  /// Advances the clock by `step` at each call of tick(), for code that waits in a loop.
  void set_step_per_tick(Millis step) { step_per_tick_ = step.value; }

 private:
  [[nodiscard]] std::int64_t reading() const {
    return elapsed_.load() + (followed_ != nullptr ? followed_->value : 0);
  }

  const UnixMillis* followed_ = nullptr;
  std::atomic<std::int64_t> elapsed_{0};
  std::atomic<std::int64_t> skew_{0};
  std::atomic<std::int64_t> step_per_tick_{0};
};

}  // namespace daymark
