// A clock that moves only when it is told, and clocks that run beside it.
#pragma once

#include <atomic>

#include "daymark/base/time.h"

namespace daymark::sim {

/// Safe from several threads.
class SteppedClock final : public Clock {
 public:
  explicit SteppedClock(UnixMillis start) : now_(start.value) {}

  [[nodiscard]] UnixMillis now() override { return {now_.load()}; }

  [[nodiscard]] TickMillis tick() override { return {now_.load()}; }

  void step(Millis span) { now_ += span.value; }

 private:
  std::atomic<std::int64_t> now_;
};

/// Somebody's clock, which is off by `error`. `truth` outlives it.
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
