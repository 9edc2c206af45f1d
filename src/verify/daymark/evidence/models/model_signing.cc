#include "daymark/evidence/models/model_signing.h"

#include <algorithm>
#include <filesystem>

#include <openssl/pem.h>

#include "daymark/crypto/errors.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/model_ignored.h"
#include "daymark/evidence/models/model_open_internal.h"
#include "daymark/evidence/pki/openssl_internal.h"

namespace daymark::evidence {

namespace {

KeyOwner private_key(const std::string& pem) {
  const ErrorQueueGuard guard;
  const BioOwner memory(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  // No passphrase is ever asked for.
  const auto refuse_passphrase = [](char*, int, int, void*) { return -1; };
  return KeyOwner(PEM_read_bio_PrivateKey(memory.get(), nullptr, refuse_passphrase, nullptr));
}

Result<VerifyingKey> public_part(EVP_PKEY* key) {
  unsigned char* der = nullptr;
  const int size = i2d_PUBKEY(key, &der);
  const BytesOwner owner(der);
  if (size <= 0) return fail(errc::key_invalid);
  return VerifyingKey::from_spki({der, static_cast<std::size_t>(size)});
}

const EVP_MD* signing_digest(KeyKind kind) {
  if (kind == KeyKind::ed25519) return nullptr;
  if (kind == KeyKind::p256) return EVP_sha256();
  return kind == KeyKind::p384 ? EVP_sha384() : EVP_sha512();
}

Result<std::vector<Byte>> sign_text(EVP_PKEY* key, KeyKind kind, std::string_view text) {
  const ErrorQueueGuard guard;
  constexpr std::size_t signature_most = 256;
  std::size_t size = signature_most;
  std::vector<Byte> out(size);
  const ByteView message = bytes_of(text);
  const DigestContextOwner context(EVP_MD_CTX_new());
  if (!context ||
      EVP_DigestSignInit(context.get(), nullptr, signing_digest(kind), nullptr, key) != 1 ||
      EVP_DigestSign(context.get(), out.data(), &size, message.data(), message.size()) != 1) {
    return fail(errc::key_invalid);
  }
  out.resize(size);
  return out;
}

}  // namespace

std::vector<std::string> with_bundle(const ModelPlace& place, std::vector<std::string> ignored) {
  const std::string bundle = name_within(place.folder, place.bundle);
  if (!bundle.empty() && std::ranges::find(ignored, bundle) == ignored.end()) {
    ignored.push_back(bundle);
  }
  return ignored;
}

Outcome<std::string> sign_model(const ModelPlace& place, const ModelSigning& signing,
                                const HashOptions& options) {
  const KeyOwner key = private_key(signing.private_pem);
  if (!key) return refuse(errc::key_invalid, "private key");
  DAYMARK_TRY(const VerifyingKey verifying, public_part(key.get()));
  ModelStatement statement;
  std::error_code code;
  statement.name = std::filesystem::weakly_canonical(place.folder, code).filename().string();
  DAYMARK_TRY(statement.ignored, names_to_ignore(place.folder, signing.ignored));
  statement.ignored = with_bundle(place, std::move(statement.ignored));
  DAYMARK_TRY(const auto files, list_model(place.folder, statement.ignored));
  if (files.empty()) return refuse(errc::model_empty, place.folder);
  DAYMARK_TRY(const auto digests, hash_model(place.folder, files, options));
  statement.resources.reserve(files.size());
  for (std::size_t i = 0; i < files.size(); ++i)
    statement.resources.push_back({files[i].name, digests[i]});
  ModelBundle bundle;
  bundle.key_hint = model_key_hint(verifying);
  bundle.payload = write_model_statement(statement);
  DAYMARK_TRY(bundle.signature,
              sign_text(key.get(), verifying.kind(), model_signed_text(bundle.payload)));
  return write_model_bundle(bundle);
}

}  // namespace daymark::evidence
