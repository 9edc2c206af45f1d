// The certificates and revocation lists of Intel's and AMD's attestation services (RFC 5280).
//
// OpenSSL checks every signature. The fields are read with pki/der_internal.h, because OpenSSL 3.0
// takes longer to decode a certificate than to verify it. Both vendors' chains have a fixed shape.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

struct evp_pkey_ctx_st;  // NOLINT(readability-identifier-naming): OpenSSL's EVP_PKEY_CTX
struct evp_pkey_st;      // NOLINT(readability-identifier-naming): OpenSSL's EVP_PKEY

namespace daymark::evidence::cvm {

/// The kind of key fixes the algorithm: ECDSA with SHA-256 for P-256 and with SHA-384 for P-384,
/// and PSS with SHA-384 for RSA. A key of another kind verifies nothing.
class SigningKey {
 public:
  /// `spki` is the content of a SubjectPublicKeyInfo.
  [[nodiscard]] static SigningKey from_spki(ByteView spki);
  /// `point` is x and then y.
  [[nodiscard]] static SigningKey from_point(ByteView point);

  /// `signature` is encoded as in a certificate.
  [[nodiscard]] bool verifies(ByteView message, ByteView signature) const;
  /// `signature` is r and then s, big-endian.
  [[nodiscard]] bool verifies_pair(ByteView message, ByteView signature) const;

 private:
  enum class Kind : unsigned char { p256, p384, rsa };

  static SigningKey prepare(Kind kind, evp_pkey_st* key);

  Kind kind_ = Kind::rsa;
  /// Each check uses a copy, which is faster than setting one up and is safe from several threads.
  std::shared_ptr<const evp_pkey_ctx_st> context_;
};

/// What certificates and revocation lists have in common. All views point into `der`.
struct SignedObject {
  std::shared_ptr<const std::vector<Byte>> der;
  ByteView signed_part;
  ByteView signature;
  ByteView issuer;
  UnixMillis valid_from;
  UnixMillis valid_until;

  [[nodiscard]] bool is_valid_at(UnixMillis time) const {
    return valid_from <= time && time <= valid_until;
  }
};

struct VendorCertificate : SignedObject {
  ByteView serial;
  ByteView subject;
  ByteView spki;
  std::string_view common_name;
  bool is_authority = false;  ///< Its constraints and key usage let it sign certificates.
  std::vector<std::pair<ByteView, ByteView>> extensions;

  /// `identifier` is the content of an encoded OID. A missing extension is empty.
  [[nodiscard]] ByteView extension(std::string_view identifier) const;
};

struct RevocationList : SignedObject {
  std::vector<ByteView> serials;
};

/// Neither verifies anything. Errors: errc::chain_certificate, errc::chain_critical.
[[nodiscard]] Result<VendorCertificate> parse_certificate(ByteView encoded);
[[nodiscard]] Result<RevocationList> parse_revocation_list(ByteView encoded);

/// Reads PEM text or one DER certificate. Errors: errc::chain_*.
[[nodiscard]] Result<std::vector<VendorCertificate>> parse_certificates(ByteView content);

/// A certificate with its imported key.
struct Signer {
  explicit Signer(VendorCertificate from)
      : certificate(std::move(from)), key(SigningKey::from_spki(certificate.spki)) {}

  /// Whether this is a certificate authority, `object` names it, and the signature is its own.
  [[nodiscard]] bool issued(const SignedObject& object) const;

  VendorCertificate certificate;
  SigningKey key;
};

/// Reads the content of a DER INTEGER from 0 to 65535.
[[nodiscard]] std::optional<unsigned> small_integer(ByteView content);

}  // namespace daymark::evidence::cvm
