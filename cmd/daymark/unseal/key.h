// The keys of a host's own requests: made for one request each, in the user's own folder, and gone
// once they opened something or have run out.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/crypto/ports.h"

namespace daymark::cli {

/// A new key in a file of mode 0600; its public half. Errors: errc::file_not_written.
[[nodiscard]] Outcome<crypto::ExchangePublicKey> make_request_key(Random& random);

/// Errors: errc::grant_key where it is not there, errc::secret_exposed, errc::key_invalid.
[[nodiscard]] Outcome<crypto::ExchangeSecretKey> read_request_key(
    const crypto::ExchangePublicKey& key);

/// Overwrites and removes it; no error where it is gone.
void delete_request_key(const crypto::ExchangePublicKey& key);

}  // namespace daymark::cli
