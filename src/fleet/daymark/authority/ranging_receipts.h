// Reads and verifies the beacon receipts that hosts hand in.
#pragma once

#include <map>
#include <vector>

#include "daymark/authority/charter_chain.h"
#include "daymark/ranging/receipt.h"

namespace daymark::authority {

/// Views the list that it came from.
struct RangingReceipt {
  KeyId beacon{};
  ByteView bytes;
};

/// A CBOR array of at most 16 receipts. Errors: errc::cbor_*, those of parse_receipt.
[[nodiscard]] Result<std::vector<RangingReceipt>> read_ranging(ByteView list);

/// Knows the beacons of all of a fleet's charters. Not thread-safe.
class RangingVerifier {
 public:
  /// `charters` must outlive the verifier.
  explicit RangingVerifier(const CharterChain& charters);

  /// When one of the beacons signed this receipt for the chip. Errors: those of verify_receipt.
  [[nodiscard]] Result<UnixMillis> verify(ByteView message, const crypto::PublicKey& chip) const;

 private:
  std::map<KeyId, order::BeaconEntry> beacons_;
};

}  // namespace daymark::authority
