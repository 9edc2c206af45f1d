// Collects COSE_Sign1 signatures, so that a lanes::Verifier can verify them together.
#pragma once

#include <vector>

#include "daymark/cbor/cose.h"
#include "daymark/lanes/verifier.h"

namespace daymark::authority {

/// Accepts exactly the signatures that cbor::verify_sign1 does. It copies what it needs.
class SignatureGroup {
 public:
  /// Returns the signature's index. Errors: errc::cose_signature if the message names another key.
  [[nodiscard]] Result<std::size_t> add(const cbor::Sign1& message, std::string_view purpose,
                                        const crypto::PublicKey& key);

  /// Whether each signature is valid, by its index.
  [[nodiscard]] std::vector<bool> verify(const lanes::Verifier& verifier) const;

 private:
  struct Entry {
    crypto::PublicKey key;
    std::vector<Byte> covered;
    crypto::Signature signature;
  };

  std::vector<Entry> entries_;
};

}  // namespace daymark::authority
