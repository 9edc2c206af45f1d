#include "daymark/evidence/models/log_entry.h"

#include <algorithm>

#include "daymark/base/encode.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/log_body_internal.h"
#include "daymark/tlog/checkpoint.h"
#include "daymark/tlog/errors.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;

std::unexpected<Error> entry_fails(Errc code) {
  return fail(code, field::logged_signature);
}

Result<const TrustedLog*> log_of(const LogEntry& entry, const TrustedRoot& root) {
  const auto found = std::ranges::find(root.logs, entry.log, &TrustedLog::id);
  if (found == root.logs.end()) return entry_fails(errc::sigstore_log_unknown);
  return &*found;
}

/// Whether one signature of the note is by the log's key, under the hint that its id gives.
bool is_signed_by(const tlog::Note& note, const TrustedLog& log) {
  constexpr std::size_t hint_size = 4;
  return std::ranges::any_of(note.list(), [&](const tlog::NoteSignature& one) {
    const auto decoded = from_base64(one.base64);
    return decoded && decoded->size() > hint_size &&
           equal(one.hash, ByteView(log.id).first(hint_size)) &&
           log.key.verifies_der(bytes_of(note.body), ByteView(*decoded).subspan(hint_size));
  });
}

Result<void> check_proof(const LogEntry& entry, const TrustedLog& log) {
  if (!entry.proof) return entry_fails(errc::sigstore_proof_missing);
  const LogProof& proof = *entry.proof;
  const Digest leaf = tlog::hash_leaf(entry.body);
  DAYMARK_CHECK(tlog::verify_inclusion(leaf, proof.index, proof.size, proof.path, proof.root));
  const auto checkpoint = tlog::parse_checkpoint(proof.checkpoint);
  const bool same = checkpoint && checkpoint->head == tlog::TreeHead{proof.size, proof.root} &&
                    is_signed_by(checkpoint->note, log);
  return same ? ok() : entry_fails(errc::sigstore_checkpoint);
}

/// The promise is over canonical JSON (RFC 8785) of what the log stored.
std::string promised_text(const LogEntry& entry) {
  const json out{{"body", to_base64(entry.body)},
                 {"integratedTime", entry.time->value / 1000},
                 {"logID", to_hex(entry.log)},
                 {"logIndex", entry.index}};
  return print_json(out);
}

/// The time that the log vouches for; nothing without a promise.
Result<std::optional<UnixMillis>> promised_time(const LogEntry& entry, const TrustedLog& log) {
  if (entry.promise.empty()) return std::optional<UnixMillis>{};
  if (!entry.time || !log.key.verifies_der(bytes_of(promised_text(entry)), entry.promise)) {
    return entry_fails(errc::sigstore_promise);
  }
  if (!log.valid.covers(*entry.time)) return entry_fails(errc::sigstore_log_time);
  return entry.time;
}

}  // namespace

Result<VerifiedLogEntry> verify_log_entry(const LogEntry& entry, const TrustedRoot& root,
                                          const LoggedSignature& about) {
  DAYMARK_TRY(const TrustedLog* const log, log_of(entry, root));
  DAYMARK_CHECK(check_log_body(entry, about));
  DAYMARK_CHECK(check_proof(entry, *log));
  DAYMARK_TRY(const auto time, promised_time(entry, *log));
  return VerifiedLogEntry(log->name, time);
}

}  // namespace daymark::evidence
