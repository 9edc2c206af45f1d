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

#include "daymark/gate/cluster/credential_quota.h"
#include "daymark/gate/cluster/job_ranks.h"
#include "daymark/gate/cluster/shares.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/cluster/allocation_table.h"
#include "daymark/cluster/log_entry.h"
#include "daymark/cluster/record.h"
#include "daymark/tlog/log_store.h"

namespace daymark::admission {

/// What a job needs.
struct PodWish {
  std::string job;  ///< as its scheduler names it: "slurm:12"
  std::uint32_t chips = 1;
  Millis life = hours(24);  ///< how long it stays open where nobody renews it
  pod::Bound bound = {};    ///< of the asker's own chips
};

/// What a job got.
struct PodPlace {
  JobId job;
  std::uint32_t chips = 0;
  std::uint32_t sum = 0;  ///< of all jobs when it opened: for as many its chips sign
  UnixMillis until;
  bool is_new = false;  ///< whether this very question opened it
};

struct PodSum {
  std::uint32_t others = 0;  ///< chips of all other jobs
  /// The largest that any host said within the last hour: for askers that have no chips.
  pod::Bound bound;
};

struct PodView {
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
  pod::Bound bound;  ///< of that host's chips
};

/// A host's word that so many of its licensed chips work for a job.
struct PodBacking {
  std::string job;
  std::string host;  ///< as in RankCount; empty for a host that opened the pod
  std::uint32_t here = 0;
  std::vector<crypto::PublicKey> chips;  ///< all its licensed ones: the register picks free ones
};

/// Not thread-safe. `clock` and `random` outlive it.
class PodRegister {
 public:
  /// Makes the folder where it is missing. Pods that ended while nobody served stay open for ten
  /// more minutes, in which their hosts can renew them. Errors: errc::folder_locked, those of
  /// LogStore, read_key_pair and read_file.
  [[nodiscard]] static Outcome<PodRegister> open(const std::string& folder, Clock& clock,
                                                 Random& random);
  [[nodiscard]] static Outcome<PodRegister> open(const std::string& folder, Clock& clock,
                                                 Random& random, const PodLimits& limits);

  /// Opens the job's pod; where it is open the same place again, for its other hosts. Errors:
  /// errc::pod_wish, errc::pod_other_size, errc::pod_sum, errc::pod_quota, errc::file_not_written.
  [[nodiscard]] Outcome<PodPlace> open_pod(const PodWish& wish, const PodCaller& caller = {});

  /// A host renews its own share, a trusted caller all. Errors: errc::pod_unknown, errc::pod_wish,
  /// errc::pod_foreign, errc::file_not_written.
  [[nodiscard]] Outcome<PodPlace> renew(const std::string& job, Millis life,
                                        const PodCaller& caller = {});

  /// A host gives up its own share, and the pod ends with the last one; a trusted caller ends it.
  /// `why` stands in the log: 0, or what refused the job. Errors: errc::pod_unknown,
  /// errc::pod_foreign, errc::file_not_written.
  [[nodiscard]] Outcome<void> close(const std::string& job, Errc why = {},
                                    const PodCaller& caller = {});

  /// Keeps what chips signed, but for those that signed for another open pod: how many of these
  /// chips are this one's. Errors, where nothing is kept: those of pod::check_signature,
  /// errc::pod_unknown, errc::pod_full.
  [[nodiscard]] Outcome<std::uint32_t> sign(const JobId& job,
                                            std::vector<pod::ChipSignature> signatures,
                                            const PodCaller& caller = {});

  /// Takes over a host's count. A job with a pod has to stay within it; any other gets one that
  /// grows and shrinks with its ranks. Where it is refused the former count stays. Errors:
  /// errc::pod_wish, errc::pod_ranks, errc::pod_sum, errc::pod_quota, errc::file_not_written.
  [[nodiscard]] Outcome<void> count(const RankCount& count, const PodCaller& caller = {});

  /// Follows `open_pod` or `count`. Errors: errc::pod_unknown, errc::pod_foreign,
  /// errc::file_not_written.
  [[nodiscard]] Outcome<void> back(const PodBacking& backing, const PodCaller& caller = {});

  [[nodiscard]] PodSum sum(const std::string& job);

  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> check_writable() const;

  /// By name.
  [[nodiscard]] std::vector<PodView> list();

  /// Ends what nobody renewed, and signs the log's head. To be called every few seconds.
  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> attend();

 private:
  struct Held {
    pod::Opening opening;
    std::uint32_t chips = 0;
    std::uint32_t sum = 0;
    pod::Bound bound;
    UnixMillis opened;
    UnixMillis until;
    TickMillis ends;
    bool counted = false;
    PodRanks ranks;
    PodShares shares;
    std::string sole_host;  ///< as in KeptPod

    /// What `open` asked for; more than `chips` once the pod was cut down.
    [[nodiscard]] std::uint32_t asked() const;
  };

  PodRegister(std::string folder, tlog::LogStore log, Clock& clock, Random& random,
              const PodLimits& limits)
      : folder_(std::move(folder)),
        log_(std::move(log)),
        clock_(clock),
        random_(random),
        quota_(limits, clock) {}

  [[nodiscard]] Outcome<void> replay();
  [[nodiscard]] Outcome<void> load(const pod::Entry& entry);
  [[nodiscard]] Outcome<Held*> find(const std::string& job);
  [[nodiscard]] Held make(const std::string& job);
  /// The pod in which the caller has, or may take, the share of this name; made where none is open.
  [[nodiscard]] Outcome<Held*> enter(const std::string& job, const std::string& share,
                                     const PodCaller& caller);
  [[nodiscard]] Outcome<void> charge_count(const Held& held, const RankCount& count,
                                           const PodCaller& caller);
  void retire(const std::string& sole_host, const JobId& job);
  [[nodiscard]] Outcome<void> join(Held& held, const PodWish& wish, const PodCaller& caller);
  [[nodiscard]] Outcome<std::vector<PodShare*>> shares_of(Held& held, const PodCaller& caller);
  [[nodiscard]] std::uint32_t firm(const Held& held) const;
  [[nodiscard]] std::uint64_t firm_others(const JobId& job) const;
  [[nodiscard]] Outcome<void> cut_down_others(const JobId& job);
  void add_backers(Held& held, PodShare& share, std::span<const crypto::PublicKey> chips,
                   const PodCaller& caller, std::uint32_t most);
  /// Sets the pod's end and size by the shares that are left.
  [[nodiscard]] Outcome<void> settle(Held& held);
  [[nodiscard]] Outcome<void> save(const Held& held) const;
  /// Gives the job so many chips, if the bound allows the sum; the pod's file comes first.
  [[nodiscard]] Outcome<void> grow(Held& held, std::uint32_t chips, const pod::Bound& bound);
  /// The log's entry, then the book.
  [[nodiscard]] Outcome<void> set(Held& held, std::uint32_t chips, Errc reason);
  [[nodiscard]] Outcome<void> expire();
  [[nodiscard]] Outcome<void> follow(Held& held, const pod::Bound& bound);
  [[nodiscard]] Outcome<void> follow_own(Held& held, const RankCount& count,
                                         const PodCaller& caller);
  [[nodiscard]] bool is_taken(const Held& held, const crypto::PublicKey& chip) const;
  void extend(Held& held, Millis life);
  void hear(const pod::Bound& bound);
  [[nodiscard]] pod::Bound heard();

  std::string folder_;
  tlog::LogStore log_;
  Clock& clock_;
  Random& random_;
  PodQuota quota_;
  pod::Book book_;
  std::map<std::string, Held, std::less<>> pods_;  ///< by the name of the job
  std::uint32_t said_ = 0;                         ///< the largest bound that a host said
  TickMillis said_at_;
};

}  // namespace daymark::admission
