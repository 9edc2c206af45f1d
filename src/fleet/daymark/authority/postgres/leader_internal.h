// Opens the log when a replica gains the lease, and closes it when the replica loses it.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "daymark/authority/authority.h"
#include "daymark/authority/postgres/lease.h"
#include "daymark/base/mutex.h"

namespace daymark::authority::postgres {

/// All outlive the Leader.
struct LeaderParts {
  Lease& lease;
  Session& records;  ///< the authority's
  Session& log;      ///< the log's own, so that reading it whole holds up no renewal
  Authority& authority;
  tlog::NoteSigner signer;
};

/// `step` is for one thread; all else is safe from several.
class Leader {
 public:
  explicit Leader(LeaderParts parts) : parts_(std::move(parts)) {}

  /// Follows the lease. Errors: why the log did not open; the term is given up then.
  [[nodiscard]] Outcome<void> step();

  /// Whether the log is open under a lease that is kept.
  [[nodiscard]] bool leads() const;

  /// A published head of the log. A database that has lost it, by a restore or a standby that
  /// lagged, is refused with errc::log_behind when this replica comes to lead.
  void remember(TreeSize size, std::string_view checkpoint);

 private:
  [[nodiscard]] Outcome<void> open(const LeaseToken& token);
  void close();
  [[nodiscard]] bool holds(const LeaseToken& token) const;
  [[nodiscard]] std::optional<LeaseToken> opened() const;

  LeaderParts parts_;
  mutable Mutex mutex_;  ///< It is acquired after Authority::lock().
  std::optional<LeaseToken> opened_ DAYMARK_GUARDED_BY(mutex_);
  TreeSize newest_size_ DAYMARK_GUARDED_BY(mutex_);
  std::string newest_head_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority::postgres
