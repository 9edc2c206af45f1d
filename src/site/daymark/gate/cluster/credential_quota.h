// What one host's credential may store in the pod register (PROTOCOL §12.7).
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "daymark/authority/rate_limiter.h"
#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/gate/cluster/shares.h"

namespace daymark::cluster {

struct CredentialLimits {
  authority::RateLimit changes{1, 10'000};  ///< requests that add an entry to the log
  std::size_t shares = 1'024;               ///< in all open pods together
  std::size_t closed_pods = 20'000;         ///< whose names and signatures stay on disk
};

/// Limits the credentials that speak for one host. A credential for any chip has no quota, because
/// one of the hosts that share it could use it up for all of them. Not thread-safe.
class CredentialQuota {
 public:
  /// Every user of a host can report ranks, so counts have a budget apart from the scheduler's.
  enum class Change : std::uint8_t { open, count };

  /// `clock` outlives the quota.
  CredentialQuota(const CredentialLimits& limits, Clock& clock)
      : limits_(limits),
        changes_(std::make_unique<authority::RateLimiter>(limits.changes, clock)) {}

  [[nodiscard]] static bool applies_to(const QuotaCaller& caller) { return caller.chips_max != 0; }

  /// Errors: errc::pod_quota.
  [[nodiscard]] Outcome<void> charge(const QuotaCaller& caller, Change change);

  /// Whether a caller that has `held` shares may have another. Errors: errc::pod_quota.
  [[nodiscard]] Outcome<void> check_room(const QuotaCaller& caller, std::size_t held) const;

  /// Notes a closed pod that only this credential had joined. Returns the credential's oldest one
  /// where that is no longer kept.
  [[nodiscard]] std::optional<JobId> retire(const std::string& credential, const JobId& job);

 private:
  CredentialLimits limits_;
  std::unique_ptr<authority::RateLimiter> changes_;
  std::map<std::string, std::deque<JobId>> closed_;
};

}  // namespace daymark::cluster
