#include "daymark/token/key_opener.h"

#include "daymark/crypto/key_file.h"

namespace daymark::token {

Outcome<std::unique_ptr<crypto::Signer>> KeyOpener::open(const std::string& key) {
  if (!is_token_uri(key)) {
    DAYMARK_TRY(const crypto::KeyPair pair, crypto::read_key_pair(key));
    return std::make_unique<crypto::SecretSigner>(pair.sign);
  }
  // The error does not repeat the URI, which might contain a PIN.
  DAYMARK_TRY(const TokenUri uri, about(parse_token_uri(key), "pkcs11:"));
  DAYMARK_TRY(const std::optional<Pin> pin, pin_of(uri, pin_));
  return open_signer(modules_, uri, pin);
}

Outcome<std::vector<std::unique_ptr<crypto::Signer>>> KeyOpener::open_all(
    std::span<const std::string> keys) {
  std::vector<std::unique_ptr<crypto::Signer>> out;
  for (const std::string& key : keys) {
    DAYMARK_TRY(out.emplace_back(), open(key));
  }
  return out;
}

}  // namespace daymark::token
