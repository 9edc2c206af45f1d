// The clocks of a simulated fleet.
#pragma once

#include "daymark/base/manual_clock.h"
#include "daymark/base/time.h"

namespace daymark::sim {

/// The true time of a fleet. It wraps a ManualClock, and is thread-safe.
class SteppedClock final : public Clock {
 public:
  explicit SteppedClock(UnixMillis start) : clock_(start) {}

  [[nodiscard]] UnixMillis now() override { return clock_.now(); }

  [[nodiscard]] TickMillis tick() override { return clock_.tick(); }

  void step(Millis span) { clock_.advance(span); }

  void set(UnixMillis now) { clock_.set(now); }

  // Names from version 0.2.
  void put(UnixMillis now) { set(now); }

 private:
  ManualClock clock_;
};

/// The clock of one server, which differs from another clock by `error`. `truth` must outlive it.
class SkewedClock final : public Clock {
 public:
  explicit SkewedClock(Clock& truth) : truth_(truth) {}

  [[nodiscard]] UnixMillis now() override { return truth_.now() + error; }

  [[nodiscard]] TickMillis tick() override { return truth_.tick(); }

  Millis error{};

 private:
  Clock& truth_;
};

}  // namespace daymark::sim
