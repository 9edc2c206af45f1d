// Recomputes a register's record: that its log adds up, that at no time more chips were at work
// than their licences allow together, and what the chips themselves signed.
//
// The sum follows from the order of the entries; no clock is asked. What the judge can't know: jobs
// that asked nobody, and a pod that was closed while its job went on.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/cluster/log_entry.h"
#include "daymark/cluster/record.h"
#include "daymark/tlog/merkle.h"

namespace daymark::cluster {

/// What an entry does wrong.
struct Finding {
  std::uint64_t entry = 0;  ///< its place in the log, from 0
  JobId job;
  UnixMillis time;
  Errc code{};
};

struct VerifiedAllocation {
  JobId job;
  std::string name;           ///< empty where it is not shown
  std::uint32_t chips = 0;    ///< the most that it had
  std::uint32_t signers = 0;  ///< licensed chips that signed for the sum
  UnixMillis opened;
  UnixMillis closed;  ///< 0: open at the end of the record
};

struct Verification {
  crypto::PublicKey signer;  ///< whose register it is the reader has to know
  tlog::TreeHead head;
  std::vector<VerifiedAllocation> pods;  ///< in the order in which they opened
  std::uint64_t most = 0;                ///< chips at work at one time
  UnixMillis most_at;
  std::uint64_t open_chips = 0;  ///< at the end of the record
  std::uint64_t noted = 0;       ///< openings that chips which only observe would have refused
  std::uint64_t unbounded = 0;   ///< openings for which nobody said what the licence allows
  std::vector<Finding> findings;
};

struct VerifyOptions {
  std::uint32_t cluster = 0;       ///< the licence's largest cluster, where the reader knows it
  const Record* before = nullptr;  ///< an earlier record of the same register
};

/// Errors where it is no record that can be judged: errc::pod_form, errc::pod_tree, errc::pod_name,
/// errc::pod_other_log, errc::note_*, errc::checkpoint_*, errc::cbor_*.
[[nodiscard]] Result<Verification> judge(const Record& record, const VerifyOptions& options = {});

[[nodiscard]] std::string to_json(const Verification& judgement, Language language);
[[nodiscard]] std::string to_text(const Verification& judgement, Language language);

}  // namespace daymark::cluster
