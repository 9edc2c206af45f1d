#include <array>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/log_body_internal.h"
#include "daymark/evidence/models/model_bundle.h"
#include "daymark/evidence/models/model_material_internal.h"
#include "daymark/evidence/pki/openssl_internal.h"
#include "daymark/evidence/pki/pem.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;
using sigstore::json_bytes;
using sigstore::json_text;
using sigstore::json_value;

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
  const json& hash = json_value(spec, "payloadHash");
  const json& signatures = json_value(spec, "signatures");
  const std::string payload = to_hex(crypto::sha256(bytes_of(about.payload)));
  const bool content = json_text(hash, "algorithm") == "sha256" &&
                       json_text(hash, "value") == payload && signatures.is_array() &&
                       signatures.size() == 1;
  return content && equal(json_bytes(signatures.front(), "signature"), about.signature) &&
         names_signer(json_bytes(signatures.front(), "verifier"), about);
}

/// HashOutput of sigstore/protobuf-specs.
bool is_digest_of(const json& hash, std::string_view text) {
  struct HashName {
    std::string_view name;
    const EVP_MD* function;
  };

  const std::array<HashName, 3> names{
      {{"SHA2_256", EVP_sha256()}, {"SHA2_384", EVP_sha384()}, {"SHA2_512", EVP_sha512()}}};
  const std::string algorithm = json_text(hash, "algorithm");
  for (const HashName& one : names) {
    if (one.name != algorithm) continue;
    ByteArray<EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    return EVP_Digest(text.data(), text.size(), digest.data(), &size, one.function, nullptr) == 1 &&
           equal(ByteView(digest).first(size), json_bytes(hash, "digest"));
  }
  return false;
}

/// Signature of sigstore/rekor-tiles: content with the DER of its certificate or key.
bool is_signature_v2(const json& value, const LoggedSignature& about) {
  const json& verifier = json_value(value, "verifier");
  const bool certified = !about.certificate.empty();
  const auto der =
      json_bytes(json_value(verifier, certified ? "x509Certificate" : "publicKey"), "rawBytes");
  return !der.empty() && equal(der, certified ? about.certificate : about.key) &&
         equal(json_bytes(value, "content"), about.signature);
}

bool is_dsse_v2(const json& spec, const LoggedSignature& about) {
  const json& body = json_value(spec, "dsseV002");
  const json& signatures = json_value(body, "signatures");
  return is_digest_of(json_value(body, "payloadHash"), about.payload) && signatures.is_array() &&
         signatures.size() == 1 && is_signature_v2(signatures.front(), about);
}

/// The hash of what was signed: of an envelope that is its encoding with the payload's type.
bool is_hashed_v2(const json& spec, const LoggedSignature& about) {
  const json& body = json_value(spec, "hashedRekordV002");
  return is_digest_of(json_value(body, "data"), model_signed_text(about.payload)) &&
         is_signature_v2(json_value(body, "signature"), about);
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

}  // namespace

Result<void> check_log_body(const LogEntry& entry, const LoggedSignature& about) {
  for (const BodyForm& form : body_forms) {
    if (entry.kind != form.kind || entry.version != form.version) continue;
    const auto document = parse_json(text_of(entry.body));
    const bool same = document && json_text(*document, "kind") == form.kind &&
                      json_text(*document, "apiVersion") == form.version &&
                      form.is_about(json_value(*document, "spec"), about);
    return same ? ok() : fail(errc::sigstore_entry, field::logged_signature);
  }
  return fail(errc::sigstore_entry_kind, field::logged_signature);
}

}  // namespace daymark::evidence
