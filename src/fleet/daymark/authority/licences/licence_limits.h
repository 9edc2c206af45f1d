// The largest job that the fleet's licences allow, for schedulers that decide for a whole cluster.
#pragma once

#include <cstdint>
#include <map>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/storage/records.h"
#include "daymark/base/mutex.h"

namespace daymark::authority {

/// Both numbers count GPUs, and 0 means that there is no limit.
struct FleetLimits {
  std::uint32_t cluster_max = 0;       ///< The largest limit of a licence that may be in force.
  std::uint32_t next_cluster_max = 0;  ///< The largest limit in the newest batch of licences.
};

/// Reads each batch once and remembers the result. Calls take turns. The references must outlive
/// it.
class LicenceLimits {
 public:
  /// A call reads at most `leaves_per_call` leaves, so that a scheduler never waits long.
  LicenceLimits(Records& records, LeafArchive& archive, std::uint64_t leaves_per_call = 65'536)
      : records_(records), archive_(archive), leaves_per_call_(leaves_per_call) {}

  /// A first or narrower licence binds only after `notice` (PROTOCOL §2.4), so every batch counts
  /// back to the newest one that is older than that. If some leaves are still unread, no limit is
  /// reported, and the next call continues. Errors: those of the records and the archive.
  [[nodiscard]] Outcome<FleetLimits> at(UnixMillis now, Millis notice);

 private:
  struct BatchSummary {
    UnixMillis logged_at;
    std::uint64_t unread = 0;
    std::uint32_t cluster_max = 0;
    UnixMillis not_before;  ///< The latest of its licences, as is `not_after`.
    UnixMillis not_after;
  };

  /// Reads at most `budget` more of the batch's leaves, and subtracts them from it.
  [[nodiscard]] Outcome<BatchSummary> summarise(const IssuedBatch& batch, std::uint64_t& budget)
      DAYMARK_REQUIRES(mutex_);

  Mutex mutex_;
  Records& records_;
  LeafArchive& archive_;
  std::uint64_t leaves_per_call_;
  /// Keyed by the batch's number.
  std::map<std::uint64_t, BatchSummary> batches_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
