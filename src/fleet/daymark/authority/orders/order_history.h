// The contents of the orders that GPUs can act on, in memory.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/storage/records.h"
#include "daymark/base/mutex.h"

namespace daymark::authority {

/// Every replica keeps this current, so a request that needs the fleet's whole history does not
/// read it from the database. It omits enrolments and licences, whose number grows with the fleet.
/// It is thread-safe.
class OrderHistory {
 public:
  struct Entry {
    std::shared_ptr<const ParsedFile> parsed;
    LogPlace logged = unlogged;
  };

  /// Adds a lawful order. The same order may be added again, and keeps its first place in the log.
  void add(const ParsedFile& parsed, const LogPlace& logged);

  /// Sorted as in the log. Orders that bind before they are logged come last.
  [[nodiscard]] std::vector<Entry> all() const;

  /// Returns null if the order is unknown.
  [[nodiscard]] std::shared_ptr<const ParsedFile> find(const Digest& hash) const;

  /// The orders that confirm a suspension after one of these appeals, sorted as in the log.
  [[nodiscard]] std::vector<Entry> confirmations(std::span<const StoredAppeal> appeals) const;

 private:
  mutable Mutex mutex_;
  std::map<Digest, Entry> entries_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
