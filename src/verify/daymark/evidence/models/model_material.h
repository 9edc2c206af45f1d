// The transparency log entries and timestamps (RFC 3161) in a Sigstore bundle. They are only parsed
// here; log_entry.h and timestamp_token.h verify them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/units.h"

namespace daymark::evidence {

/// The maximum number of entries in a bundle, and of timestamps.
inline constexpr std::size_t model_proofs_max = 16;

/// A proof that an entry is a leaf of a log's tree.
struct LogProof {
  /// The leaf's place in this tree, which may be a shard of the log.
  LeafIndex index;
  TreeSize size;
  Digest root{};
  std::vector<Digest> path;
  /// A signed note (C2SP tlog-checkpoint).
  std::string checkpoint;
};

struct LogEntry {
  /// The log's id: for Rekor the SHA-256 of its key.
  Digest log{};
  std::string kind;
  std::string version;
  /// The place in the log as a whole.
  std::uint64_t index = 0;
  /// When the log claims to have added the entry. Only `promise` authenticates this time.
  std::optional<UnixMillis> time;
  /// Signed entry timestamp; empty if there is none.
  std::vector<Byte> promise;
  std::optional<LogProof> proof;
  /// The leaf's data.
  std::vector<Byte> body;
};

}  // namespace daymark::evidence
