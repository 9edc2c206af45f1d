// The parts of the usage proof format that its writer and its verifier share.
#pragma once

#include <limits>
#include <vector>

#include "daymark/cbor/layout.h"
#include "daymark/ledger/sum_tree.h"
#include "daymark/usage/job_labels.h"

namespace daymark::usage::internal {

inline constexpr std::uint64_t proof_version = 1;

/// The capacity of a ledger.
inline constexpr std::uint64_t records_most = (std::uint64_t{1} << ledger::SumTree::height_max) - 1;

/// Disables the plausibility check. The GPU has already made it, and only the GPU knows its peak.
inline constexpr ledger::Peak any_peak{{std::numeric_limits<std::uint64_t>::max()}};

/// A hidden subtree is encoded as the head of a ledger that has only its records.
inline constexpr auto hidden_layout = cbor::layout<ledger::Head>(
    cbor::items(6), DAYMARK_MEMBER(ledger::Head, size.value), DAYMARK_MEMBER(ledger::Head, root),
    DAYMARK_MEMBER(ledger::Head, totals.ops_low.value),
    DAYMARK_MEMBER(ledger::Head, totals.ops_high.value),
    DAYMARK_MEMBER(ledger::Head, totals.joules.value),
    DAYMARK_MEMBER(ledger::Head, totals.chip_millis.value));

/// Collects the output in memory.
class ByteSink final : public cbor::Sink {
 public:
  [[nodiscard]] Result<void> take(ByteView piece) override {
    bytes.insert(bytes.end(), piece.begin(), piece.end());
    return ok();
  }

  std::vector<Byte> bytes;
};

/// A job's seed and program are stored in a second label with this ID. No record has the ID, so
/// earlier versions ignore that label.
[[nodiscard]] inline JobId extension_id(const JobId& job) {
  return job_id({job.bytes, "label extension", {}, {}, {}});
}

}  // namespace daymark::usage::internal
