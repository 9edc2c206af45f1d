// Verifies third-party tokens: PSA and other EATs (CWT, JWT), CoRIMs, and attestation results (EAR
// and the responses of NVIDIA's service).
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/explain.h"
#include "daymark/evidence/tokens/corim.h"
#include "daymark/evidence/verdict.h"

namespace daymark::evidence {

/// A CoRIM with reference values, verified or with the reason why it is invalid.
struct CorimReference {
  /// Printed in the verdict.
  std::string file;
  Result<VerifiedCorim> corim;
};

struct TokenOptions {
  /// The key that the caller trusts for this token. Without it, only the format is checked.
  std::optional<VerifyingKey> key;
  /// The challenge that the caller drew. Without it freshness is not judged.
  std::optional<std::vector<Byte>> nonce;
  UnixMillis as_of;
  /// Those about other implementations may be among them.
  std::span<const CorimReference> references = {};  // NOLINT(readability-redundant-member-init)
  /// The nesting depth of this token.
  unsigned depth = 0;
};

/// Whether a file is for verify_token: CBOR by its tag (COSE, CoRIM), a signed JSON token, the JSON
/// claims of an attestation result, or an answer of NVIDIA's attestation service. A byte-order
/// mark, blanks, quotes and "Bearer" around text are skipped.
[[nodiscard]] bool is_token_file(ByteView content);

/// Genuine means that the given key signed the token, and that its format, nonce and times are
/// valid. The level is L1, because the token cannot show where the key is kept. A CoRIM or another
/// verifier's result is L0, because no device signed it.
[[nodiscard]] EvidenceVerdict verify_token(const std::string& file, ByteView content,
                                           const TokenOptions& options);

/// Every field of a token, CoRIM, CoMID or EAR; nothing is verified. Errors: those of the readers,
/// errc::token_form.
[[nodiscard]] Result<Explanation> explain_token(ByteView content);

}  // namespace daymark::evidence
