// Opens signing keys by name: a key file of mode 0600, or a pkcs11: URI.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "daymark/crypto/signer.h"
#include "daymark/token/token.h"

namespace daymark::token {

/// Keeps the PKCS#11 modules loaded, so it must outlive the signers that it opens.
class KeyOpener {
 public:
  /// `pin` is used for a URI that has no pin-source.
  explicit KeyOpener(std::optional<std::string> pin) : pin_(std::move(pin)) {}

  /// Errors: those of read_key_pair, parse_token_uri, pin_of and open_signer.
  [[nodiscard]] Outcome<std::unique_ptr<crypto::Signer>> open(const std::string& key);
  [[nodiscard]] Outcome<std::vector<std::unique_ptr<crypto::Signer>>> open_all(
      std::span<const std::string> keys);

 private:
  std::optional<std::string> pin_;
  Modules modules_;
};

}  // namespace daymark::token
