// A bounded set of objects that are not thread-safe, such as connections, for use by many threads.
#pragma once

#include <condition_variable>
#include <functional>
#include <memory>
#include <vector>

#include "daymark/base/mutex.h"

namespace daymark::store {

/// Objects are default-constructed on demand. Thread-safe, and must outlive its loans.
template <class T>
class Pool {
 public:
  using Loan = std::unique_ptr<T, std::function<void(T*)>>;

  explicit Pool(std::size_t most) : most_(most) {}

  /// Lends the object that was returned last. Waits while all are in use.
  [[nodiscard]] Loan borrow() {
    MutexLock lock(mutex_);
    returned_.wait(lock.native(), [this]() DAYMARK_REQUIRES(mutex_) {
      return !idle_.empty() || all_.size() < most_;
    });
    if (idle_.empty()) idle_.push_back(all_.emplace_back(std::make_unique<T>()).get());
    T* const object = idle_.back();
    idle_.pop_back();
    return {object, std::bind_front(&Pool::take_back, this)};
  }

 private:
  void take_back(T* object) {
    const MutexLock lock(mutex_);
    idle_.push_back(object);
    returned_.notify_one();
  }

  std::size_t most_;
  Mutex mutex_;
  std::condition_variable returned_;
  std::vector<std::unique_ptr<T>> all_ DAYMARK_GUARDED_BY(mutex_);
  std::vector<T*> idle_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::store
