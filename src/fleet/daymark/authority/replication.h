// What an authority needs to know about the other replicas of its store
// (docs/guides/postgresql.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/net/http/http.h"

namespace daymark::authority {

/// How far the shared store has come.
struct StoreProgress {
  std::int64_t changes = 0;    ///< rises whenever a binding order is added or published
  std::uint64_t log_size = 0;  ///< of the checkpoint that readers fetch
};

/// Who extends the log, as far as this replica knows.
struct Leadership {
  bool is_leader = false;
  bool has_leader = false;  ///< this one or another has kept the lease lately
  std::int64_t term = 0;    ///< rises whenever the lease is taken
};

/// Safe from several threads. Errors: errc::store_*.
class Replication {
 public:
  virtual ~Replication() = default;

  [[nodiscard]] virtual Leadership leadership() = 0;

  /// The leader's answer to a request that only it can serve; none where this replica is the
  /// leader. Waits some seconds for one to be chosen.
  [[nodiscard]] virtual std::optional<net::HttpResponse> forward(
      const net::HttpRequest& request) = 0;

  /// Succeeds only while this replica is the leader, and once all that it has read is on the
  /// standbys. Only then may a write be acknowledged. Errors: also errc::authority_not_leader.
  [[nodiscard]] virtual Outcome<void> confirm() = 0;

  [[nodiscard]] virtual Outcome<StoreProgress> progress() = 0;

  /// Content of "checkpoint" or of a tile's path. Errors: also errc::authority_not_found.
  [[nodiscard]] virtual Outcome<std::vector<Byte>> log_file(const std::string& path) = 0;
};

}  // namespace daymark::authority
