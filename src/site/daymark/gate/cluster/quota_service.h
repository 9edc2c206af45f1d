// The register of a site's pods: which jobs are at work, with how many chips, and how many that are
// together.
//
//   DIR/register.key   the log's key (0600)
//   DIR/log/           an entry for each pod that opened or closed (cluster/log_entry.h)
//   DIR/pods/JOB       the job's name, its salt, its end, and what its chips signed (0600)
//
// The register counts, and chips judge: the bound comes with each question from the host whose
// chips are to work, and they sign for the sum. What it acknowledged is on disk.
//
// No host can hold more than its own chips against others for long. A pod counts with the licensed
// chips that back it; the rest of what a licensed host asked for is held for ten minutes, and what
// the site's scheduler asked for is held throughout. A pod is cut down to that when another job
// needs the room.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/cluster/allocation_table.h"
#include "daymark/cluster/log_entry.h"
#include "daymark/cluster/record.h"
#include "daymark/gate/cluster/credential_quota.h"
#include "daymark/gate/cluster/job_ranks.h"
#include "daymark/gate/cluster/shares.h"
#include "daymark/tlog/log_store.h"

namespace daymark::cluster {

/// What a job needs.
struct AllocationRequest {
  std::string job;  ///< as its scheduler names it: "slurm:12"
  std::uint32_t chips = 1;
  Millis life = hours(24);  ///< how long it stays open where nobody renews it
  ClusterLimit bound = {};  ///< of the asker's own chips
};

/// What a job got.
struct Allocation {
  JobId job;
  std::uint32_t chips = 0;
  std::uint32_t sum = 0;  ///< of all jobs when it opened: for as many its chips sign
  UnixMillis until;
  bool is_new = false;  ///< whether this very question opened it
};

struct ClusterUsage {
  std::uint32_t others = 0;  ///< chips of all other jobs
  /// The largest that any host said within the last hour: for askers that have no chips.
  ClusterLimit bound;
};

struct AllocationSummary {
  std::string job;
  JobId id;
  std::uint32_t chips = 0;
  std::uint32_t signers = 0;
  UnixMillis opened;
  UnixMillis until;
  bool counted = false;  ///< opened by its ranks, not by a scheduler
};

/// What a host counts of one job's ranks.
struct RankCount {
  std::string job;
  std::string host;
  HostRanks ranks;
  ClusterLimit bound;  ///< of that host's chips
};

/// A host's word that so many of its licensed chips work for a job.
struct BackingReport {
  std::string job;
  std::string host;  ///< as in RankCount; empty for a host that opened the pod
  std::uint32_t here = 0;
  std::vector<crypto::PublicKey> chips;  ///< all its licensed ones: the register picks free ones
};

/// Not thread-safe. `clock` and `random` outlive it.
class QuotaService {
 public:
  /// Makes the folder where it is missing. Pods that ended while nobody served stay open for ten
  /// more minutes, in which their hosts can renew them. Errors: errc::folder_locked, those of
  /// LogStore, read_key_pair and read_file.
  [[nodiscard]] static Outcome<QuotaService> open(const std::string& folder, Clock& clock,
                                                  Random& random);
  [[nodiscard]] static Outcome<QuotaService> open(const std::string& folder, Clock& clock,
                                                  Random& random, const CredentialLimits& limits);

  /// Opens the job's pod; where it is open the same place again, for its other hosts. Errors:
  /// errc::pod_wish, errc::pod_other_size, errc::pod_sum, errc::pod_quota, errc::file_not_written.
  [[nodiscard]] Outcome<Allocation> open_pod(const AllocationRequest& wish,
                                             const QuotaCaller& caller = {});

  /// A host renews its own share, a trusted caller all. Errors: errc::pod_unknown, errc::pod_wish,
  /// errc::pod_foreign, errc::file_not_written.
  [[nodiscard]] Outcome<Allocation> renew(const std::string& job, Millis life,
                                          const QuotaCaller& caller = {});

  /// A host gives up its own share, and the pod ends with the last one; a trusted caller ends it.
  /// `why` stands in the log: 0, or what refused the job. Errors: errc::pod_unknown,
  /// errc::pod_foreign, errc::file_not_written.
  [[nodiscard]] Outcome<void> close(const std::string& job, Errc why = {},
                                    const QuotaCaller& caller = {});

  /// Keeps what chips signed, but for those that signed for another open pod: how many of these
  /// chips are this one's. Errors, where nothing is kept: those of pod::check_signature,
  /// errc::pod_unknown, errc::pod_full.
  [[nodiscard]] Outcome<std::uint32_t> sign(const JobId& job, std::vector<ChipSignature> signatures,
                                            const QuotaCaller& caller = {});

  /// Takes over a host's count. A job with a pod has to stay within it; any other gets one that
  /// grows and shrinks with its ranks. Where it is refused the former count stays. Errors:
  /// errc::pod_wish, errc::pod_ranks, errc::pod_sum, errc::pod_quota, errc::file_not_written.
  [[nodiscard]] Outcome<void> count(const RankCount& count, const QuotaCaller& caller = {});

  /// Follows `open_pod` or `count`. Errors: errc::pod_unknown, errc::pod_foreign,
  /// errc::file_not_written.
  [[nodiscard]] Outcome<void> back(const BackingReport& backing, const QuotaCaller& caller = {});

  [[nodiscard]] ClusterUsage sum(const std::string& job);

  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> check_writable() const;

  /// By name.
  [[nodiscard]] std::vector<AllocationSummary> list();

  /// Ends what nobody renewed, and signs the log's head. To be called every few seconds.
  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> attend();

 private:
  struct Held {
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
    std::string sole_host;  ///< as in KeptPod

    /// What `open` asked for; more than `chips` once the pod was cut down.
    [[nodiscard]] std::uint32_t asked() const;
  };

  QuotaService(std::string folder, tlog::LogStore log, Clock& clock, Random& random,
               const CredentialLimits& limits)
      : folder_(std::move(folder)),
        log_(std::move(log)),
        clock_(clock),
        random_(random),
        quota_(limits, clock) {}

  [[nodiscard]] Outcome<void> replay();
  [[nodiscard]] Outcome<void> load(const Entry& entry);
  [[nodiscard]] Outcome<Held*> find(const std::string& job);
  [[nodiscard]] Held make(const std::string& job);
  /// The pod in which the caller has, or may take, the share of this name; made where none is open.
  [[nodiscard]] Outcome<Held*> enter(const std::string& job, const std::string& share,
                                     const QuotaCaller& caller);
  [[nodiscard]] Outcome<void> charge_count(const Held& held, const RankCount& count,
                                           const QuotaCaller& caller);
  void retire(const std::string& sole_host, const JobId& job);
  [[nodiscard]] Outcome<void> join(Held& held, const AllocationRequest& wish,
                                   const QuotaCaller& caller);
  [[nodiscard]] Outcome<std::vector<AllocationShare*>> shares_of(Held& held,
                                                                 const QuotaCaller& caller);
  [[nodiscard]] std::uint32_t firm(const Held& held) const;
  [[nodiscard]] std::uint64_t firm_others(const JobId& job) const;
  [[nodiscard]] Outcome<void> cut_down_others(const JobId& job);
  void add_backers(Held& held, AllocationShare& share, std::span<const crypto::PublicKey> chips,
                   const QuotaCaller& caller, std::uint32_t most);
  /// Sets the pod's end and size by the shares that are left.
  [[nodiscard]] Outcome<void> settle(Held& held);
  [[nodiscard]] Outcome<void> save(const Held& held) const;
  /// Gives the job so many chips, if the bound allows the sum; the pod's file comes first.
  [[nodiscard]] Outcome<void> grow(Held& held, std::uint32_t chips, const ClusterLimit& bound);
  /// The log's entry, then the book.
  [[nodiscard]] Outcome<void> set(Held& held, std::uint32_t chips, Errc reason);
  [[nodiscard]] Outcome<void> expire();
  [[nodiscard]] Outcome<void> follow(Held& held, const ClusterLimit& bound);
  [[nodiscard]] Outcome<void> follow_own(Held& held, const RankCount& count,
                                         const QuotaCaller& caller);
  [[nodiscard]] bool is_taken(const Held& held, const crypto::PublicKey& chip) const;
  void extend(Held& held, Millis life);
  void hear(const ClusterLimit& bound);
  [[nodiscard]] ClusterLimit heard();

  std::string folder_;
  tlog::LogStore log_;
  Clock& clock_;
  Random& random_;
  CredentialQuota quota_;
  AllocationTable book_;
  std::map<std::string, Held, std::less<>> pods_;  ///< by the name of the job
  std::uint32_t said_ = 0;                         ///< the largest bound that a host said
  TickMillis said_at_;
};

}  // namespace daymark::cluster
