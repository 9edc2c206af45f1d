#include "daymark/evidence/models/log_entry.h"

#include <algorithm>
#include <array>

#include "daymark/base/encode.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/model_bundle.h"
#include "daymark/evidence/models/model_material_internal.h"
#include "daymark/evidence/pki/openssl_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/tlog/checkpoint.h"
#include "daymark/tlog/errors.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;
using sigstore::base64_field;

/// Whether the PEM text in the body is the signer's certificate or key.
bool names_signer(const std::vector<Byte>& pem, const LoggedSignature& about) {
  if (!about.certificate.empty()) {
    const auto certificates = parse_pem_certificates(text_of(pem));
    return certificates && equal(certificates->front(), about.certificate);
  }
  const auto key = VerifyingKey::from_pem(text_of(pem));
  return key && !about.key.empty() && equal(key->spki(), about.key);
}

/// sigstore/rekor, pkg/types/dsse/v0.0.1
bool is_dsse_v1(const json& spec, const LoggedSignature& about) {
  const json& hash = json_field(spec, "payloadHash");
  const json& signatures = json_field(spec, "signatures");
  const std::string payload = to_hex(crypto::sha256(bytes_of(about.payload)));
  const bool content = text_field(hash, "algorithm") == "sha256" &&
                       text_field(hash, "value") == payload && signatures.is_array() &&
                       signatures.size() == 1;
  return content && equal(base64_field(signatures.front(), "signature"), about.signature) &&
         names_signer(base64_field(signatures.front(), "verifier"), about);
}

/// HashOutput of sigstore/protobuf-specs.
bool is_digest_of(const json& hash, std::string_view text) {
  struct HashName {
    std::string_view name;
    const EVP_MD* function;
  };

  const std::array<HashName, 3> names{
      {{"SHA2_256", EVP_sha256()}, {"SHA2_384", EVP_sha384()}, {"SHA2_512", EVP_sha512()}}};
  const std::string algorithm = text_field(hash, "algorithm");
  for (const HashName& one : names) {
    if (one.name != algorithm) continue;
    ByteArray<EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    return EVP_Digest(text.data(), text.size(), digest.data(), &size, one.function, nullptr) == 1 &&
           equal(ByteView(digest).first(size), base64_field(hash, "digest"));
  }
  return false;
}

/// Signature of sigstore/rekor-tiles: content with the DER of its certificate or key.
bool is_signature_v2(const json& value, const LoggedSignature& about) {
  const json& verifier = json_field(value, "verifier");
  const bool certified = !about.certificate.empty();
  const auto der =
      base64_field(json_field(verifier, certified ? "x509Certificate" : "publicKey"), "rawBytes");
  return !der.empty() && equal(der, certified ? about.certificate : about.key) &&
         equal(base64_field(value, "content"), about.signature);
}

bool is_dsse_v2(const json& spec, const LoggedSignature& about) {
  const json& body = json_field(spec, "dsseV002");
  const json& signatures = json_field(body, "signatures");
  return is_digest_of(json_field(body, "payloadHash"), about.payload) && signatures.is_array() &&
         signatures.size() == 1 && is_signature_v2(signatures.front(), about);
}

/// The entry has the hash of the signed bytes. For an envelope, these are its encoding with the
/// payload type.
bool is_hashed_v2(const json& spec, const LoggedSignature& about) {
  const json& body = json_field(spec, "hashedRekordV002");
  return is_digest_of(json_field(body, "data"), model_signed_text(about.payload)) &&
         is_signature_v2(json_field(body, "signature"), about);
}

struct BodyForm {
  std::string_view kind;
  std::string_view version;
  bool (*is_about)(const json& spec, const LoggedSignature& about);
};

constexpr std::array<BodyForm, 3> body_forms{{
    {"dsse", "0.0.1", is_dsse_v1},
    {"dsse", "0.0.2", is_dsse_v2},
    {"hashedrekord", "0.0.2", is_hashed_v2},
}};

/// Checks that the body describes this payload, signature and signer. It supports dsse 0.0.1 (Rekor
/// v1), and dsse 0.0.2 and hashedrekord 0.0.2 (Rekor v2). Errors: errc::sigstore_entry_kind,
/// errc::sigstore_entry.
Result<void> check_log_body(const LogEntry& entry, const LoggedSignature& about) {
  for (const BodyForm& form : body_forms) {
    if (entry.kind != form.kind || entry.version != form.version) continue;
    const auto document = parse_json(text_of(entry.body));
    const bool same = document && text_field(*document, "kind") == form.kind &&
                      text_field(*document, "apiVersion") == form.version &&
                      form.is_about(json_field(*document, "spec"), about);
    return same ? ok() : fail(errc::sigstore_entry, field::logged_signature);
  }
  return fail(errc::sigstore_entry_kind, field::logged_signature);
}

std::unexpected<Error> entry_fails(Errc code) {
  return fail(code, field::logged_signature);
}

Result<const TrustedLog*> log_of(const LogEntry& entry, const TrustedRoot& root) {
  const auto found = std::ranges::find(root.logs, entry.log, &TrustedLog::id);
  if (found == root.logs.end()) return entry_fails(errc::sigstore_log_unknown);
  return &*found;
}

/// True if the log's key signed the note, with the key hint derived from the log's ID.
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

/// The signed entry timestamp covers the canonical JSON (RFC 8785) of the stored entry.
std::string promised_text(const LogEntry& entry) {
  const json out{{"body", to_base64(entry.body)},
                 {"integratedTime", entry.time->value / 1000},
                 {"logID", to_hex(entry.log)},
                 {"logIndex", entry.index}};
  return print_json(out);
}

/// Returns the time in the signed entry timestamp, or nothing if the entry has none.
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
