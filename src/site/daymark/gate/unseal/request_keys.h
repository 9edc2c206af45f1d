// Stores the one-time key of each request between writing the request and opening the grant.
#pragma once

#include <string>
#include <utility>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/crypto/ports.h"

namespace daymark::unseal {

/// A directory of mode 0700 with one file of mode 0600 per key.
class RequestKeys {
 public:
  explicit RequestKeys(std::string directory) : directory_(std::move(directory)) {}

  /// Stores a new secret key and returns its public key. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<crypto::ExchangePublicKey> create(Random& random) const;

  /// Errors: errc::grant_key if the key is not stored here, errc::secret_exposed,
  /// errc::key_invalid.
  [[nodiscard]] Outcome<crypto::ExchangeSecretKey> read(const crypto::ExchangePublicKey& key) const;

  /// Overwrites and removes the secret key, if it exists.
  void erase(const crypto::ExchangePublicKey& key) const;

 private:
  [[nodiscard]] std::string file_of(const crypto::ExchangePublicKey& key) const;

  std::string directory_;
};

}  // namespace daymark::unseal
