// The pause between the passes of a service's loop, which other threads can cut short.
//
//   do { work(); } while (pacer.pause(period, stop));
#pragma once

#include <condition_variable>
#include <cstdint>
#include <stop_token>
#include <string>

#include "daymark/base/mutex.h"
#include "daymark/base/units.h"

namespace daymark {

/// Thread-safe, but only the loop's thread may call pause().
class LoopPacer {
 public:
  /// Ends a pass and sleeps for at most `span` of real time. Returns false after a stop request.
  bool pause(Millis span, const std::stop_token& stop);

  /// Ends the current pause, or else the next one.
  void wake();

  /// Waits until the loop has completed a pass that began after this call, or until `stop`.
  /// Returns the latest argument of set_summary().
  std::string run_pass(const std::stop_token& stop);

  /// Lets the loop pass a description of its state to the caller of run_pass().
  void set_summary(std::string summary);

  /// Whether run_pass() asked for the current pass.
  [[nodiscard]] bool is_pass_requested() const;

 private:
  mutable Mutex mutex_;
  std::condition_variable_any changed_;
  std::string summary_ DAYMARK_GUARDED_BY(mutex_);
  bool is_woken_ DAYMARK_GUARDED_BY(mutex_) = false;
  // The number of calls of run_pass(): in total, before the current pass began, and before the last
  // complete pass began.
  std::uint64_t requested_ DAYMARK_GUARDED_BY(mutex_) = 0;
  std::uint64_t begun_ DAYMARK_GUARDED_BY(mutex_) = 0;
  std::uint64_t completed_ DAYMARK_GUARDED_BY(mutex_) = 0;
};

}  // namespace daymark
