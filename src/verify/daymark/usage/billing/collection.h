// The setting that turns the collection of usage on or off for a fleet.
//
// The owner signs it. An authority that could choose the key by itself could read the names of
// jobs.
#pragma once

#include <optional>
#include <vector>

#include "daymark/crypto/signer.h"
#include "daymark/order/charter.h"

namespace daymark::billing {

inline constexpr std::size_t collection_size_max = 512;

struct Collection {
  FleetId fleet{};
  UnixMillis issued;  ///< The latest setting applies.
  /// Hosts encrypt labels to this key. Without one, they send nothing.
  std::optional<crypto::ExchangePublicKey> reader;
};

/// Errors: those of the signer.
[[nodiscard]] Outcome<std::vector<Byte>> sign_collection(const Collection& collection,
                                                         crypto::Signer& owner);

/// Verifies nothing. Errors: errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<Collection> parse_collection(ByteView message);

/// Checks that the charter's owner signed it for this fleet. Errors: errc::cose_signature,
/// errc::order_charter.
[[nodiscard]] Result<void> verify_collection(ByteView message, const order::Charter& charter);

}  // namespace daymark::billing
