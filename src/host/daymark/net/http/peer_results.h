// Remembers which peers failed their last request, why, and when they may be asked again.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/mutex.h"
#include "daymark/base/units.h"

namespace daymark::net {

struct PeerFailure {
  Failure why;
  unsigned count = 1;  ///< The number of failures in a row.
  TickMillis retry_at = {};
};

/// Thread-safe.
class PeerResults {
 public:
  /// Returns whether the peer had been failing.
  bool note_success(const std::string& peer) {
    const MutexLock lock(mutex_);
    return failures_.erase(peer) != 0;
  }

  /// Returns whether the reason differs from the last one, and is therefore worth logging.
  bool note_failure(const std::string& peer, const Failure& why, TickMillis retry_at) {
    const MutexLock lock(mutex_);
    const auto [known, is_new] = failures_.try_emplace(peer, PeerFailure{why, 0});
    PeerFailure& last = known->second;
    const bool differs = last.why.error.code != why.error.code || last.why.detail != why.detail;
    last = {why, last.count + 1, retry_at};
    return is_new || differs;
  }

  /// Empty if the last request succeeded, or if there was none.
  [[nodiscard]] std::optional<PeerFailure> failure_of(const std::string& peer) const {
    const MutexLock lock(mutex_);
    const auto found = failures_.find(peer);
    return found == failures_.end() ? std::nullopt : std::optional(found->second);
  }

 private:
  mutable Mutex mutex_;
  std::map<std::string, PeerFailure> failures_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::net
