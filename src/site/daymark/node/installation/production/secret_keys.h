// Finds the secret keys that are stored in an installation.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/crypto/ports.h"
#include "daymark/order/charter.h"

namespace daymark::installation {

struct LocalKey {
  std::string file;
  crypto::PublicKey key;
};

/// The secret keys in *.key files up to four levels below `root`, sorted by path.
[[nodiscard]] std::vector<LocalKey> find_secret_keys(const std::string& root);

/// The file that contains the secret of `key`, or an empty string.
[[nodiscard]] std::string file_of(std::span<const LocalKey> keys, const crypto::PublicKey& key);

/// The names of the charter's witnesses, mirrors and beacons whose secret keys are among `keys`.
[[nodiscard]] std::vector<std::string> local_services(const order::Charter& charter,
                                                      std::span<const LocalKey> keys);

}  // namespace daymark::installation
