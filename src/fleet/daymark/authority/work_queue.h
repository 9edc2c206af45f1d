// Hands items from many threads to one, which takes all that have piled up at once. The busier the
// thread is, the larger its groups become, and no item waits for a timer.
#pragma once

#include <condition_variable>
#include <functional>
#include <thread>
#include <utility>
#include <vector>

#include "daymark/base/mutex.h"

namespace daymark::authority {

/// Thread-safe. The thread starts with the first item, so that it inherits a server's signal mask.
template <class Item>
class WorkQueue {
 public:
  using Process = std::function<void(std::vector<Item>& items)>;

  explicit WorkQueue(Process process) : process_(std::move(process)) {}

  WorkQueue(const WorkQueue&) = delete;
  WorkQueue& operator=(const WorkQueue&) = delete;
  WorkQueue(WorkQueue&&) = delete;
  WorkQueue& operator=(WorkQueue&&) = delete;

  ~WorkQueue() { close(); }

  /// Drops the item if the queue is closed.
  void push(Item item) {
    {
      const MutexLock lock(mutex_);
      if (is_closed_) return;
      items_.push_back(std::move(item));
      if (!thread_.joinable()) thread_ = std::thread([this] { run(); });
    }
    changed_.notify_one();
  }

  /// Waits until the items that were pushed so far have been processed. For the owner only.
  void close() {
    {
      const MutexLock lock(mutex_);
      is_closed_ = true;
    }
    changed_.notify_one();
    if (thread_.joinable()) thread_.join();
  }

 private:
  void run() {
    while (true) {
      MutexLock lock(mutex_);
      changed_.wait(lock.native(),
                    [this]() DAYMARK_REQUIRES(mutex_) { return is_closed_ || !items_.empty(); });
      std::vector<Item> group = std::exchange(items_, {});
      lock.unlock();
      if (group.empty()) return;
      process_(group);
    }
  }

  Process process_;
  Mutex mutex_;
  std::condition_variable changed_;
  std::vector<Item> items_ DAYMARK_GUARDED_BY(mutex_);
  bool is_closed_ DAYMARK_GUARDED_BY(mutex_) = false;
  std::thread thread_;  ///< It is started under the mutex, and only while the queue is open.
};

}  // namespace daymark::authority
