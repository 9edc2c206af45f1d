// Identifies the signer of a model from its certificates.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/evidence/models/trusted_root.h"
#include "daymark/evidence/tokens/cose_key.h"

namespace daymark::evidence {

struct ModelSigner {
  VerifyingKey key;
  /// Subject of the certificate; empty for a bare key.
  std::string subject;
  /// The identity in a Sigstore certificate (exactly one email address or URI, RFC 5280 §4.2.1.6),
  /// and the OIDC issuer that vouches for it (1.3.6.1.4.1.57264.1.8 or .1.1). Both may be empty.
  std::string identity;
  std::string issuer;
  /// SHA-256 of the key that signed the certificate; nothing for a bare key.
  std::optional<Digest> issuer_key;
};

/// The trust anchors: the caller's PEM text, or the authorities of a trust root with their validity
/// periods.
struct SignerTrust {
  const std::string& pem;
  std::span<const TrustedAuthority> authorities;
};

/// Returns the key of the first certificate. It must chain to a trusted self-signed certificate,
/// the chain must be valid at each of `times`, and it must allow code signing. Errors:
/// errc::model_certificate, errc::model_certificate_purpose; errc::model_certificate_time if the
/// chain exists but was not valid then; errc::verifying_key for an unsupported key.
[[nodiscard]] Result<ModelSigner> certified_signer(
    const std::vector<std::vector<Byte>>& certificates, const SignerTrust& trust,
    std::span<const UnixMillis> times);

/// "valid from … until …" of the first certificate; empty if there is none.
[[nodiscard]] std::string certificate_span_words(
    const std::vector<std::vector<Byte>>& certificates);

/// Checks that at least one SCT in the certificate is from one of the logs (RFC 6962 §3.2). Errors:
/// errc::sigstore_certificate_log.
[[nodiscard]] Result<void> check_certificate_logged(ByteView certificate, const Digest& issuer_key,
                                                    std::span<const TrustedLog> logs);

}  // namespace daymark::evidence
