// The cluster quota service tracks a site's allocations: which jobs are running, how many GPUs each
// uses, and the total.
//
//   DIR/register.key   the log's signing key (0600)
//   DIR/log/           an entry for each change to an allocation (cluster/log_entry.h)
//   DIR/pods/JOB       the job's name, salt and expiry, and its GPUs' signatures (0600)
//
// The service only counts; the GPUs decide. Each request carries the limit of the host whose GPUs
// will do the work, and those GPUs sign for the total. A change is on disk before it is
// acknowledged.
//
// A host can't block other jobs for long with more GPUs than it has. The firm size of an allocation
// is the number of licensed GPUs that back it. Anything more that a licensed host requested is
// reserved for ten minutes, and anything that the site's scheduler requested is reserved until the
// allocation ends. An allocation shrinks to its firm size when another job needs the room.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daymark/authority/access/rate_limiter.h"
#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/base/units.h"
#include "daymark/cluster/allocation_table.h"
#include "daymark/cluster/log_entry.h"
#include "daymark/cluster/record.h"
#include "daymark/crypto/ports.h"
#include "daymark/gate/cluster/job_ranks.h"
#include "daymark/tlog/log_store.h"

namespace daymark::cluster {

// Tracks who has joined an allocation, and how much of it counts against other jobs (PROTOCOL
// §12.1).

/// The sender of a request. The default value is a client on the service's own machine.
struct QuotaCaller {
  std::string credential = {};  // NOLINT(readability-redundant-member-init)
  /// True for the service's machine and for operators. They act for the whole site, as a scheduler
  /// does.
  bool is_trusted = true;
  std::uint32_t chips_max = 0;  ///< The most GPUs that it may back in total, or 0 for no limit.
};

/// The part of an allocation that belongs to one credential, or to one host that reports ranks.
struct AllocationShare {
  std::string credential;
  std::uint32_t asked = 0;    ///< The requested job size, or 0 for a host that reports ranks.
  std::uint32_t claimed = 0;  ///< Counts until `claim_ends`, even if no GPUs back it.
  TickMillis claim_ends;
  TickMillis ends;
  bool names_chips = false;           ///< True once it has reported which GPUs work for the job.
  std::set<crypto::PublicKey> chips;  ///< The licensed GPUs that back it.
  std::uint32_t signatures = 0;       ///< How many it has added to the allocation.
};

/// Keyed by credential, or by credential and host for rank counts.
using AllocationShares = std::map<std::string, AllocationShare>;

/// The credential of shares that an earlier release opened. Anyone may renew or close them.
inline constexpr const char* any_credential = "*";

/// The number of GPUs that back the shares, or the largest unexpired claim if that is greater.
[[nodiscard]] inline std::uint32_t firm_size(const AllocationShares& shares, TickMillis now) {
  std::set<crypto::PublicKey> chips;
  std::uint32_t claimed = 0;
  std::uint32_t counted = 0;
  for (const auto& [name, share] : shares) {
    chips.insert(share.chips.begin(), share.chips.end());
    if (now >= share.claim_ends) continue;
    if (share.asked == 0) counted += share.claimed;
    claimed = std::max(claimed, share.claimed);
  }
  return std::max({claimed, counted, static_cast<std::uint32_t>(chips.size())});
}

// Limits how much one host's credential can store in the cluster quota service (PROTOCOL §12.7).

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

/// A request to open or join a job's allocation.
struct AllocationRequest {
  std::string job;  ///< The scheduler's name for the job, such as "slurm:12".
  std::uint32_t chips = 1;
  Millis life = hours(24);  ///< How long it stays open unless it is renewed.
  ClusterLimit bound = {};  ///< The limit of the caller's own GPUs.
};

/// An allocation that was granted.
struct Allocation {
  JobId job;
  std::uint32_t chips = 0;
  std::uint32_t sum = 0;  ///< The total of all jobs when it opened. Its GPUs sign for this number.
  UnixMillis until;
  bool is_new = false;  ///< True if this request opened it.
};

struct ClusterUsage {
  std::uint32_t others = 0;  ///< The GPUs of all other jobs.
  /// The largest limit that a host reported within the last hour, for callers that have no GPUs.
  ClusterLimit bound;
};

struct AllocationSummary {
  std::string job;
  JobId id;
  std::uint32_t chips = 0;
  std::uint32_t signers = 0;
  UnixMillis opened;
  UnixMillis until;
  bool counted = false;  ///< True if rank counts opened it, rather than a scheduler.
};

/// One host's report of a job's ranks.
struct RankCount {
  std::string job;
  std::string host;
  HostRanks ranks;
  ClusterLimit bound;  ///< The limit of that host's GPUs.
};

/// A host's own report that `here` of its licensed GPUs are working for a job.
struct BackingReport {
  std::string job;
  std::string host;  ///< As in RankCount, or empty if the host opened the allocation itself.
  std::uint32_t here = 0;
  std::vector<crypto::PublicKey> chips;  ///< All its licensed GPUs. The service picks free ones.
};

/// Not thread-safe. `clock` and `random` must outlive it.
class QuotaService {
 public:
  /// Creates the directory if necessary. Allocations that expired while the service was down stay
  /// open for ten more minutes, so that their hosts can renew them. Errors: errc::folder_locked,
  /// those of LogStore, read_key_pair and read_file.
  [[nodiscard]] static Outcome<QuotaService> open(const std::string& directory, Clock& clock,
                                                  Random& random);
  [[nodiscard]] static Outcome<QuotaService> open(const std::string& directory, Clock& clock,
                                                  Random& random, const CredentialLimits& limits);

  /// Opens the job's allocation. If it is already open, the caller joins it and gets the same
  /// allocation. Errors: errc::pod_wish, errc::pod_other_size, errc::pod_sum, errc::pod_quota,
  /// errc::file_not_written.
  [[nodiscard]] Outcome<Allocation> allocate(const AllocationRequest& request,
                                             const QuotaCaller& caller = {});

  /// A host renews its own share, and a trusted caller renews all shares. Errors:
  /// errc::pod_unknown, errc::pod_wish, errc::pod_foreign, errc::file_not_written.
  [[nodiscard]] Outcome<Allocation> renew(const std::string& job, Millis life,
                                          const QuotaCaller& caller = {});

  /// A host releases its own share, and the allocation closes with the last share. A trusted caller
  /// closes it at once. `why` is written to the log; it is 0, or the error that refused the job.
  /// Errors: errc::pod_unknown, errc::pod_foreign, errc::file_not_written.
  [[nodiscard]] Outcome<void> close(const std::string& job, Errc why = {},
                                    const QuotaCaller& caller = {});

  /// Stores the GPUs' signatures, except those of GPUs that signed for another open allocation.
  /// Returns how many of these GPUs belong to this one. Nothing is stored on error. Errors: those
  /// of check_signature, errc::pod_unknown, errc::pod_full.
  [[nodiscard]] Outcome<std::uint32_t> sign(const JobId& job, std::vector<ChipSignature> signatures,
                                            const QuotaCaller& caller = {});

  /// Records a host's rank count. A job that requested an allocation must stay within it. Any other
  /// job gets an allocation that grows and shrinks with its ranks. If the count is refused, the
  /// previous one remains. Errors: errc::pod_wish, errc::pod_ranks, errc::pod_sum, errc::pod_quota,
  /// errc::file_not_written.
  [[nodiscard]] Outcome<void> count(const RankCount& count, const QuotaCaller& caller = {});

  /// Records which GPUs back the caller's share. Call it after `allocate` or `count`. Errors:
  /// errc::pod_unknown, errc::pod_foreign, errc::file_not_written.
  [[nodiscard]] Outcome<void> back(const BackingReport& backing, const QuotaCaller& caller = {});

  [[nodiscard]] ClusterUsage sum(const std::string& job);

  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> check_writable() const;

  /// The open allocations, sorted by job name.
  [[nodiscard]] std::vector<AllocationSummary> list();

  /// Closes expired allocations and signs a checkpoint of the log. Call it every few seconds.
  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> tick();

  // Names from version 0.2.
  [[nodiscard]] Outcome<Allocation> open_pod(const AllocationRequest& request,
                                             const QuotaCaller& caller = {}) {
    return allocate(request, caller);
  }

  [[nodiscard]] Outcome<void> attend() { return tick(); }

 private:
  struct OpenAllocation {
    AllocationDetails opening;
    std::uint32_t chips = 0;
    std::uint32_t sum = 0;
    ClusterLimit bound;
    UnixMillis opened;
    UnixMillis until;
    TickMillis ends;
    bool counted = false;
    JobRanks ranks;
    AllocationShares shares;
    std::string sole_host;  ///< See StoredAllocation.

    /// The size that was requested, which exceeds `chips` if the allocation has been shrunk.
    [[nodiscard]] std::uint32_t asked() const;
  };

  QuotaService(std::string directory, tlog::LogStore log, Clock& clock, Random& random,
               const CredentialLimits& limits)
      : directory_(std::move(directory)),
        log_(std::move(log)),
        clock_(clock),
        random_(random),
        quota_(limits, clock) {}

  [[nodiscard]] Outcome<void> replay();
  [[nodiscard]] Outcome<void> load(const Entry& entry);
  [[nodiscard]] Outcome<OpenAllocation*> find(const std::string& job);
  [[nodiscard]] OpenAllocation new_allocation(const std::string& job);
  /// Returns the allocation in which the caller has, or may take, the named share. Creates it if
  /// the job has none.
  [[nodiscard]] Outcome<OpenAllocation*> find_or_create(const std::string& job,
                                                        const std::string& share,
                                                        const QuotaCaller& caller);
  [[nodiscard]] Outcome<void> charge_count(const OpenAllocation& allocation, const RankCount& count,
                                           const QuotaCaller& caller);
  void retire(const std::string& sole_host, const JobId& job);
  [[nodiscard]] Outcome<void> join(OpenAllocation& allocation, const AllocationRequest& request,
                                   const QuotaCaller& caller);
  [[nodiscard]] Outcome<std::vector<AllocationShare*>> shares_of(OpenAllocation& allocation,
                                                                 const QuotaCaller& caller);
  [[nodiscard]] std::uint32_t firm_gpus(const OpenAllocation& allocation) const;
  [[nodiscard]] std::uint64_t firm_gpus_of_others(const JobId& job) const;
  [[nodiscard]] Outcome<void> shrink_others(const JobId& job);
  void add_backers(OpenAllocation& allocation, AllocationShare& share,
                   std::span<const crypto::PublicKey> chips, const QuotaCaller& caller,
                   std::uint32_t most);
  /// Recomputes the allocation's expiry and size from its remaining shares.
  [[nodiscard]] Outcome<void> update_from_shares(OpenAllocation& allocation);
  [[nodiscard]] Outcome<void> save(const OpenAllocation& allocation) const;
  /// Grows the allocation to `chips` if the limit allows the new total. Its file is written before
  /// the log entry.
  [[nodiscard]] Outcome<void> grow(OpenAllocation& allocation, std::uint32_t chips,
                                   const ClusterLimit& bound);
  /// Appends the log entry, and then updates the table.
  [[nodiscard]] Outcome<void> resize(OpenAllocation& allocation, std::uint32_t chips, Errc reason);
  [[nodiscard]] Outcome<void> expire();
  [[nodiscard]] Outcome<void> fit_to_ranks(OpenAllocation& allocation, const ClusterLimit& bound);
  [[nodiscard]] Outcome<void> fit_to_backed_ranks(OpenAllocation& allocation,
                                                  const RankCount& count,
                                                  const QuotaCaller& caller);
  [[nodiscard]] bool is_taken(const OpenAllocation& allocation,
                              const crypto::PublicKey& chip) const;
  void extend(OpenAllocation& allocation, Millis life);
  void note_limit(const ClusterLimit& bound);
  [[nodiscard]] ClusterLimit reported_limit();

  std::string directory_;
  tlog::LogStore log_;
  Clock& clock_;
  Random& random_;
  CredentialQuota quota_;
  AllocationTable table_;
  std::map<std::string, OpenAllocation, std::less<>> allocations_;  ///< Keyed by job name.
  std::uint32_t reported_limit_ = 0;  ///< The largest limit that a host has reported.
  TickMillis limit_reported_at_;
};

}  // namespace daymark::cluster
