// Limits how much one host's credential can store in the cluster quota service (PROTOCOL §12.7).
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "daymark/authority/access/rate_limiter.h"
#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/gate/cluster/shares.h"

namespace daymark::cluster {

struct CredentialLimits {
  authority::RateLimit changes{1, 10'000};  ///< For requests that add a log entry.
  std::size_t shares = 1'024;               ///< Across all open allocations.
  std::size_t closed_pods = 20'000;         ///< Closed allocations whose files are kept.
};

/// Applies to credentials that belong to a single host. A credential that is valid for any GPU has
/// no quota, because one of the hosts that share it could exhaust it for the rest. Not thread-safe.
class CredentialQuota {
 public:
  /// Any user of a host can report ranks, so rank counts and scheduler requests have separate
  /// budgets.
  enum class Change : std::uint8_t { open, count };

  /// `clock` must outlive the quota.
  CredentialQuota(const CredentialLimits& limits, Clock& clock)
      : limits_(limits),
        changes_(std::make_unique<authority::RateLimiter>(limits.changes, clock)) {}

  [[nodiscard]] static bool applies_to(const QuotaCaller& caller) { return caller.chips_max != 0; }

  /// Errors: errc::pod_quota.
  [[nodiscard]] Outcome<void> charge(const QuotaCaller& caller, Change change);

  /// Checks that a caller with `held` shares may have another. Errors: errc::pod_quota.
  [[nodiscard]] Outcome<void> check_room(const QuotaCaller& caller, std::size_t held) const;

  /// Records a closed allocation that only this credential had joined. If the credential now has
  /// too many, returns the oldest, whose file the caller should delete.
  [[nodiscard]] std::optional<JobId> retire(const std::string& credential, const JobId& job);

 private:
  CredentialLimits limits_;
  std::unique_ptr<authority::RateLimiter> changes_;
  std::map<std::string, std::deque<JobId>> closed_;
};

}  // namespace daymark::cluster
