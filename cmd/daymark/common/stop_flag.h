// An interruptible sleep, for commands that run until they are stopped.
#pragma once

#include <chrono>
#include <stop_token>
#include <thread>

#include "daymark/base/loop_pacer.h"

namespace daymark::cli {

/// Sleeps in real time, and cannot be interrupted.
inline void sleep_for(Millis span) {
  std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
}

/// Thread-safe, but only one thread may sleep.
class StopFlag {
 public:
  void set() { source_.request_stop(); }

  /// For work that can be cancelled.
  [[nodiscard]] std::stop_token token() const { return source_.get_token(); }

  /// Sleeps in real time, even under a simulated clock. Returns true once stopped.
  bool sleep(std::chrono::milliseconds span) { return !pacer_.pause({span.count()}, token()); }

  /// Paces the loop that calls sleep().
  [[nodiscard]] LoopPacer& pacer() { return pacer_; }

 private:
  LoopPacer pacer_;
  std::stop_source source_;
};

}  // namespace daymark::cli
