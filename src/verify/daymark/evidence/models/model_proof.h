// Verifies a bundle's log entries, timestamps and certificate transparency against the caller's
// trust root, and lists what could not be checked.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/evidence/models/log_entry.h"
#include "daymark/evidence/models/model_bundle.h"
#include "daymark/evidence/verdict.h"

namespace daymark::evidence {

/// The result of one check.
struct ProofGround {
  /// "log entry", "timestamp", "certificate log", "identity", "envelope hash", "one history".
  std::string_view question;
  Finding finding = Finding::not_judged;
  /// The reason, if the check failed.
  Error reason;
  /// Which log, which time, or why it is not judged.
  std::string words;
};

struct ModelProof {
  std::vector<ProofGround> grounds;
  /// The signing time according to each log or timestamp authority that vouches for one.
  std::vector<UnixMillis> times;
};

/// Verifies the log entries and timestamps. If the root has logs, at least one entry must be from
/// one of them, and any invalid entry from them is an error. If the root has no logs or
/// authorities, those parts are listed as not judged. A timestamp from an untrusted authority is
/// listed as unknown and gives no time. Errors: those of verify_log_entry,
/// errc::sigstore_log_missing, errc::sigstore_timestamp_form, errc::sigstore_timestamp_other.
[[nodiscard]] Result<ModelProof> judge_proof(const ModelBundle& bundle, const TrustedRoot& root,
                                             const LoggedSignature& about);

}  // namespace daymark::evidence
