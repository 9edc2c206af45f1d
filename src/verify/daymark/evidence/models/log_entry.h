// Verifies an entry of a transparency log (Rekor) offline: that it describes this signature, that
// it is in the tree of a signed checkpoint, and when it was logged.
#pragma once

#include <string>
#include <string_view>

#include "daymark/evidence/models/model_material.h"
#include "daymark/evidence/models/trusted_root.h"

namespace daymark::evidence {

/// What the entry must be about.
struct LoggedSignature {
  std::string_view payload;
  ByteView signature;
  /// DER of the signer's certificate; empty if a key signed.
  ByteView certificate;
  /// SubjectPublicKeyInfo of the key, where there is no certificate.
  ByteView key;
};

/// An entry that passed all checks. Only verify_log_entry constructs one.
class VerifiedLogEntry {
 public:
  [[nodiscard]] const std::string& log() const { return log_; }

  /// When the entry was logged. It is empty without a signed entry timestamp.
  [[nodiscard]] std::optional<UnixMillis> time() const { return time_; }

 private:
  friend Result<VerifiedLogEntry> verify_log_entry(const LogEntry& entry, const TrustedRoot& root,
                                                   const LoggedSignature& about);

  VerifiedLogEntry(std::string log, std::optional<UnixMillis> time)
      : log_(std::move(log)), time_(time) {}

  std::string log_;
  std::optional<UnixMillis> time_;
};

/// Body (dsse 0.0.1 of Rekor v1, dsse and hashedrekord 0.0.2 of v2), inclusion proof (RFC 9162
/// §2.1.3.2), checkpoint by the log's key, and the promise where there is one. The hash of the
/// envelope's JSON that the body states is not compared: the bundle holds no such text. Errors:
/// errc::sigstore_log_unknown, errc::sigstore_entry_kind, errc::sigstore_entry,
/// errc::sigstore_proof_missing, errc::tlog_index, errc::tlog_path_length, errc::tlog_root,
/// errc::sigstore_checkpoint, errc::sigstore_promise, errc::sigstore_log_time.
[[nodiscard]] Result<VerifiedLogEntry> verify_log_entry(const LogEntry& entry,
                                                        const TrustedRoot& root,
                                                        const LoggedSignature& about);

}  // namespace daymark::evidence
