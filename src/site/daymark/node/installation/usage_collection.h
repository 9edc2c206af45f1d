// Turns the collection of usage on for a fleet (docs/guides/usage-statement.md).
#pragma once

#include "daymark/base/random.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/order/charter.h"

namespace daymark::installation {

/// Returns the public half of the operator's key, which it generates if the installation has none.
/// Errors: those of crypto::read_opening_key and crypto::write_keys.
[[nodiscard]] Outcome<crypto::ExchangePublicKey> find_or_make_usage_key(const Directory& directory,
                                                                        Random& random);

/// For a new fleet whose owner's key is at hand. `daymark up` hands the setting to the
/// authority. Errors: those of find_or_make_usage_key and write_file.
[[nodiscard]] Outcome<void> collect_usage_from_start(const Directory& directory,
                                                     const order::Charter& charter,
                                                     const crypto::KeyPair& owner, UnixMillis now,
                                                     Random& random);

/// Stores the installation's usage key at its authority, encrypted with a new secret, and returns
/// that secret for a link to the console. Neither the authority nor a spent link has the key.
/// `admin` is a credential. Errors: those of crypto::read_opening_key and the client.
[[nodiscard]] Outcome<ByteArray<32>> wrap_usage_key(const Directory& directory,
                                                    const Context& context,
                                                    const std::string& admin, Random& random);

}  // namespace daymark::installation
