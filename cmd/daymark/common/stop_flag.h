// An interruptible sleep, for commands that run until they are stopped.
#pragma once

#include <chrono>
#include <condition_variable>
#include <stop_token>

#include "daymark/base/mutex.h"

namespace daymark::cli {

/// Safe from several threads.
class StopFlag {
 public:
  void set() { source_.request_stop(); }

  /// For work that can be cancelled.
  [[nodiscard]] std::stop_token token() const { return source_.get_token(); }

  /// Sleeps in real time, even under a simulated clock. Returns true once stopped.
  bool sleep(std::chrono::milliseconds span) {
    MutexLock lock(mutex_);
    const std::stop_token stop = token();
    return changed_.wait_for(lock, stop, span, [&] { return stop.stop_requested(); });
  }

 private:
  Mutex mutex_;  ///< It guards no data, and is only needed to wait on `changed_`.
  std::condition_variable_any changed_;
  std::stop_source source_;
};

}  // namespace daymark::cli
