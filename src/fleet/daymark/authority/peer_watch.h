// Which witnesses and mirrors answered when they were asked last.
#pragma once

#include <map>
#include <string>

#include "daymark/base/mutex.h"

namespace daymark::authority {

/// Safe from several threads.
class PeerWatch {
 public:
  void note(const std::string& url, bool answers) {
    const MutexLock lock(mutex_);
    answers_[url] = answers;
  }

  /// False also where nobody asked yet.
  [[nodiscard]] bool reachable(const std::string& url) const {
    const MutexLock lock(mutex_);
    const auto found = answers_.find(url);
    return found != answers_.end() && found->second;
  }

 private:
  mutable Mutex mutex_;
  std::map<std::string, bool> answers_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
