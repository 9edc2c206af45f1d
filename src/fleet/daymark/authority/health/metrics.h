// The authority's metrics in the OpenMetrics 1.0 format.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/replication.h"
#include "daymark/authority/storage/records.h"
#include "daymark/base/exposition.h"
#include "daymark/base/mutex.h"

namespace daymark::authority {

using daymark::openmetrics_type;

/// Counts answers by status. Safe from several threads.
class AnswerTally {
 public:
  void count(unsigned status) {
    const MutexLock lock(mutex_);
    ++by_status_[status];
  }

  [[nodiscard]] std::map<unsigned, std::uint64_t> by_status() const {
    const MutexLock lock(mutex_);
    return by_status_;
  }

 private:
  mutable Mutex mutex_;
  std::map<unsigned, std::uint64_t> by_status_ DAYMARK_GUARDED_BY(mutex_);
};

struct PeerCount {
  std::uint64_t reachable = 0;
  std::uint64_t of = 0;
};

/// An entry of the list in expiries.h.
struct ExpiryMetric {
  std::string_view kind;
  UnixMillis at;
  UnixMillis due;
};

/// Adds the families expiry_timestamp_seconds and expiry_due_timestamp_seconds.
void put_expiries(Exposition& out, std::span<const ExpiryMetric> expiries);

/// The content of /metrics. It has only counts, and nothing about a single chip or order.
struct Figures {
  std::uint64_t log_entries = 0;
  RecordCounts records;
  PeerCount witnesses;
  PeerCount mirrors;
  std::map<unsigned, std::uint64_t> answers;            ///< by HTTP status
  std::optional<Leadership> leadership = std::nullopt;  ///< of a replica
  /// The code of each problem that is reported by GET /problems.
  std::vector<std::string> problems = {};
  /// The time of the last backup, or 0 if there was none. Empty if the store is not a directory.
  std::optional<UnixMillis> last_backup = std::nullopt;
  std::vector<ExpiryMetric> expiries = {};
};

/// Text of `openmetrics_type`, ended by "# EOF".
[[nodiscard]] std::string metrics_text(const Figures& figures);

}  // namespace daymark::authority
