// A bounded set of objects that are not thread-safe, such as connections, for use by many threads.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <thread>

#include "daymark/base/mutex.h"

namespace daymark::store {

/// Objects are default-constructed on demand. Thread-safe, and must outlive its loans.
template <class T>
class Pool {
 public:
  using Loan = std::unique_ptr<T, std::function<void(T*)>>;

  /// An object that has not been used for `idle_max` is destroyed, unless it is the only one. That
  /// frees its place in a connection pooler.
  explicit Pool(std::size_t most, std::chrono::milliseconds idle_max = std::chrono::seconds(2))
      : most_(most), idle_max_(idle_max) {}

  /// Lends the object that was returned last. Waits while all are in use.
  [[nodiscard]] Loan borrow() {
    MutexLock lock(mutex_);
    returned_.wait(lock.native(),
                   [this]() DAYMARK_REQUIRES(mutex_) { return !idle_.empty() || count_ < most_; });
    if (idle_.empty()) {
      idle_.push_back({std::make_unique<T>(), {}});
      if (++count_ > 1 && !reaper_.joinable())
        reaper_ = std::jthread(std::bind_front(&Pool::reap, this));
    }
    Loan out(idle_.back().object.release(), std::bind_front(&Pool::take_back, this));
    idle_.pop_back();
    return out;
  }

 private:
  using Steady = std::chrono::steady_clock;

  struct Idle {
    std::unique_ptr<T> object;
    Steady::time_point since;
  };

  void take_back(T* object) {
    const MutexLock lock(mutex_);
    idle_.push_back({std::unique_ptr<T>(object), Steady::now()});
    returned_.notify_one();
  }

  void reap(const std::stop_token& stop) {
    std::condition_variable_any never;
    MutexLock lock(mutex_);
    while (!stop.stop_requested()) {
      never.wait_for(lock.native(), stop, idle_max_ / 2, [] { return false; });
      for (; count_ > 1 && !idle_.empty() && Steady::now() - idle_.front().since > idle_max_;
           --count_)
        idle_.pop_front();
    }
  }

  std::size_t most_;
  std::chrono::milliseconds idle_max_;
  Mutex mutex_;
  std::condition_variable returned_;
  std::size_t count_ DAYMARK_GUARDED_BY(mutex_) = 0;  ///< Both lent and idle objects.
  std::deque<Idle> idle_ DAYMARK_GUARDED_BY(mutex_);  ///< The longest unused one is first.
  std::jthread reaper_;
};

}  // namespace daymark::store
