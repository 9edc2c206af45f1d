// Verifies an exported log of the cluster quota service. It checks that the totals are correct,
// that the GPUs in use never exceeded the cluster limit, and that the GPUs' signatures are valid.
//
// The totals follow from the order of the entries and don't depend on a clock. Verification can't
// detect a job that never requested an allocation, or one that kept running after its allocation
// was closed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/cluster/log_entry.h"
#include "daymark/cluster/record.h"
#include "daymark/tlog/merkle.h"

namespace daymark::cluster {

/// A problem with one log entry.
struct Finding {
  std::uint64_t entry = 0;  ///< Its index in the log, starting at 0.
  JobId job;
  UnixMillis time;
  Errc code{};
};

struct VerifiedAllocation {
  JobId job;
  std::string name;           ///< Empty if the name is withheld.
  std::uint32_t chips = 0;    ///< Its largest size.
  std::uint32_t signers = 0;  ///< The licensed GPUs that signed for the total.
  UnixMillis opened;
  UnixMillis closed;  ///< 0 if it is still open at the end of the record.
};

struct Verification {
  crypto::PublicKey signer;  ///< The reader must check that this is the expected service's key.
  tlog::TreeHead head;
  std::vector<VerifiedAllocation> pods;  ///< In the order in which they opened.
  std::uint64_t most = 0;                ///< The most GPUs that were in use at once.
  UnixMillis most_at;
  std::uint64_t open_chips = 0;  ///< The GPUs in use at the end of the record.
  std::uint64_t noted = 0;       ///< Allocations over the limit in observe-only mode.
  std::uint64_t unbounded = 0;   ///< Allocations for which no host reported a limit.
  std::vector<Finding> findings;
};

struct VerifyOptions {
  std::uint32_t cluster = 0;       ///< The licence's cluster limit, or 0 if unknown.
  const Record* before = nullptr;  ///< An earlier record from the same service.
  /// The key that must have signed the log, if the reader knows it.
  const crypto::PublicKey* signer = nullptr;
};

/// Problems with individual entries are returned as findings. Errors, for a record that can't be
/// verified at all: errc::pod_form, errc::pod_tree, errc::pod_name, errc::pod_other_log,
/// errc::pod_signer, errc::note_*, errc::checkpoint_*, errc::cbor_*.
[[nodiscard]] Result<Verification> judge(const Record& record, const VerifyOptions& options = {});

[[nodiscard]] std::string to_json(const Verification& verification, Language language);
[[nodiscard]] std::string to_text(const Verification& verification, Language language);

}  // namespace daymark::cluster
