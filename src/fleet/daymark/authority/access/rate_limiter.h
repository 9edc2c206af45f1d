// Limits the rate of requests, with one token bucket for each credential.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/base/units.h"

namespace daymark::authority {

/// A caller may send `burst` requests at once, and `per_second` on average.
struct RateLimit {
  std::uint32_t per_second = 100;
  std::uint32_t burst = 400;
};

/// Thread-safe. Full buckets are removed from time to time, so memory grows only with the number of
/// callers within the time that a bucket takes to fill.
class RateLimiter {
 public:
  /// `clock` outlives the limiter.
  RateLimiter(RateLimit limit, Clock& clock) : limit_(limit), clock_(clock) {}

  /// Takes one of this caller's tokens. Returns zero if there was one, or else the time until there
  /// is.
  [[nodiscard]] Millis take(const std::string& caller);

 private:
  struct Bucket {
    std::int64_t millitokens = 0;
    TickMillis filled;
  };

  [[nodiscard]] std::int64_t full() const { return std::int64_t{limit_.burst} * 1000; }

  void refill(Bucket& bucket, TickMillis now) const;
  void forget_full_buckets(TickMillis now) DAYMARK_REQUIRES(mutex_);

  RateLimit limit_;
  Clock& clock_;
  Mutex mutex_;
  std::map<std::string, Bucket> buckets_ DAYMARK_GUARDED_BY(mutex_);
  /// The number of buckets at which the full ones are removed.
  std::size_t sweep_at_ DAYMARK_GUARDED_BY(mutex_) = 0;
};

}  // namespace daymark::authority
