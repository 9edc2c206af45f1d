#include "daymark/base/loop_pacer.h"

#include <chrono>

namespace daymark {

bool LoopPacer::pause(Millis span, const std::stop_token& stop) {
  MutexLock lock(mutex_);
  completed_ = begun_;
  changed_.notify_all();
  changed_.wait_for(lock, stop, std::chrono::milliseconds(span.value),
                    [this]() DAYMARK_REQUIRES(mutex_) { return is_woken_ || requested_ > begun_; });
  is_woken_ = false;
  begun_ = requested_;
  return !stop.stop_requested();
}

void LoopPacer::wake() {
  const MutexLock lock(mutex_);
  is_woken_ = true;
  changed_.notify_all();
}

std::string LoopPacer::run_pass(const std::stop_token& stop) {
  MutexLock lock(mutex_);
  const std::uint64_t request = ++requested_;
  changed_.notify_all();
  changed_.wait(lock, stop, [&]() DAYMARK_REQUIRES(mutex_) { return completed_ >= request; });
  return summary_;
}

void LoopPacer::set_summary(std::string summary) {
  const MutexLock lock(mutex_);
  summary_ = std::move(summary);
}

bool LoopPacer::is_pass_requested() const {
  const MutexLock lock(mutex_);
  return begun_ > completed_;
}

}  // namespace daymark
