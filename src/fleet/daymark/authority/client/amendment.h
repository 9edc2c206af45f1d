// Charter amendments that are drafted, signed and submitted in one step.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/client.h"
#include "daymark/base/random.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/signer.h"
#include "daymark/order/charter.h"

namespace daymark::client {

/// What is needed to sign for one or more parties. The referenced objects must outlive it.
struct Signing {
  const order::Charter& charter;  ///< The charter in force.
  std::span<const std::unique_ptr<crypto::Signer>> keys;
  UnixMillis now;
  Random& random;
};

/// The next revision of a charter, which also lists these witnesses and beacons.
/// Errors: those of order::next_revision and order::charter_new.
[[nodiscard]] Outcome<std::vector<Byte>> charter_with_helpers(
    const order::Charter& current, std::span<const authority::Helper> helpers, Random& random);

struct PartyKeys {
  std::string party;
  crypto::PublicKeys key;
  /// Without a spare key, a party that loses its key can no longer sign.
  std::optional<crypto::PublicKeys> spare;
};

/// The next revision of a charter, in which both keys of one party are replaced.
/// Errors: errc::usage_wrong for an unknown party, and as above.
[[nodiscard]] Outcome<std::vector<Byte>> charter_with_party_keys(const order::Charter& current,
                                                                 const PartyKeys& keys,
                                                                 Random& random);

/// Returns the time at which the amendment takes effect, in RFC 3339 format. Errors: those of
/// draft_order and order::sign_order; errc::authority_refused if the keys are not a quorum.
[[nodiscard]] Outcome<std::string> submit_amendment(const authority::AuthorityClient& server,
                                                    ByteView next, const Signing& signing);

}  // namespace daymark::client
