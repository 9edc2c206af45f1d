// Builds the next revision of a charter for everyday changes: services and keys.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/base/random.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/signer.h"
#include "daymark/order/charter/charter_spec.h"
#include "daymark/order/order_file.h"

namespace daymark::client {

/// Where an order comes from.
enum class OrderSource : std::uint8_t {
  arguments,  ///< It was drafted from the user's request, or has the same effect as that draft.
  elsewhere,  ///< It came from a file or from the authority, so the user must have been shown it.
};

/// What is needed to sign for one or more parties. The referenced objects must outlive it.
struct Signing {
  const order::Charter& charter;  ///< The charter in force.
  std::span<const std::unique_ptr<crypto::Signer>> keys;
  UnixMillis now;
  Random& random;
  /// Is called for each order, other than an enrolment, before a key signs it.
  std::function<Outcome<void>(const order::OrderFile&, OrderSource)> review;
};

/// Removes the witnesses, mirrors and beacons with the names in `removed`, and then adds `added`
/// in the order of their names. Errors: errc::usage_wrong for an unknown or duplicate name, or if
/// the charter has a custom policy that would have to change.
[[nodiscard]] Outcome<void> change_helpers(order::CharterSpec& spec,
                                           std::span<const authority::Helper> added,
                                           std::span<const std::string> removed);

[[nodiscard]] std::size_t beacon_operators(const order::CharterSpec& spec);

/// The largest f for which the charter has 3f+1 beacon operators.
[[nodiscard]] std::uint32_t tolerable_faults(const order::CharterSpec& spec);

/// The next revision of a charter after change_helpers. If beacons are added, f rises as far as
/// they allow. Errors: those of order::next_revision, change_helpers and order::charter_new.
[[nodiscard]] Outcome<std::vector<Byte>> charter_with_helpers(
    const order::Charter& current, std::span<const authority::Helper> added,
    std::span<const std::string> removed, Random& random);

struct PartyKeys {
  std::string party;
  crypto::PublicKeys key;
  /// Without a spare key, a party that loses its key can no longer sign.
  std::optional<crypto::PublicKeys> spare;
  bool keeps_spare = false;  ///< If `spare` is empty, keep the party's present spare key.
};

/// The next revision of a charter, in which the keys of one party are replaced.
/// Errors: errc::usage_wrong for an unknown party, or if nothing would change; and as above.
[[nodiscard]] Outcome<std::vector<Byte>> charter_with_party_keys(const order::Charter& current,
                                                                 const PartyKeys& keys,
                                                                 Random& random);

}  // namespace daymark::client
