// The chips or ranks of one job, as the hosts that run them count them (pod_rank_judge.h).
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "daymark/base/units.h"

namespace daymark::cluster {

/// What a host says of a job.
struct HostRanks {
  std::uint32_t here = 0;     ///< on this host
  std::uint32_t largest = 0;  ///< of the largest communicator that they are in, on all hosts

  friend constexpr bool operator==(const HostRanks&, const HostRanks&) = default;
};

/// Many small communicators count like one large one. Not thread-safe.
class JobRanks {
 public:
  /// The ranks of all hosts together, or of the largest communicator where that has more: its other
  /// hosts will come.
  [[nodiscard]] std::uint32_t total() const;

  /// Replaces what the host said before; none at all is forgotten. Two that count the same on one
  /// host are "node7#gate" and "node7#nccl": the larger number counts.
  void set(const std::string& host, HostRanks ranks, TickMillis now);

  [[nodiscard]] HostRanks of(const std::string& host) const;

  /// Forgets hosts that were last heard before `then`.
  void forget(TickMillis then);

 private:
  struct Heard {
    HostRanks ranks;
    TickMillis when;
  };

  std::map<std::string, Heard> hosts_;
};

}  // namespace daymark::cluster
