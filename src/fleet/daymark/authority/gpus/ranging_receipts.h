// Reads and verifies the beacon receipts that hosts hand in.
#pragma once

#include <map>
#include <vector>

#include "daymark/authority/orders/charter_chain.h"
#include "daymark/cbor/cose.h"
#include "daymark/lanes/verifier.h"
#include "daymark/ranging/receipt.h"

namespace daymark::authority {

/// Collects COSE_Sign1 signatures, so that a lanes::Verifier can verify them together. It accepts
/// exactly those that cbor::verify_sign1 does, and copies what it needs.
class SignatureGroup {
 public:
  /// Returns the signature's index. Errors: errc::cose_signature if the message names another key.
  [[nodiscard]] Result<std::size_t> add(const cbor::Sign1& message, std::string_view purpose,
                                        const crypto::PublicKey& key);

  /// Whether each signature is valid, by its index.
  [[nodiscard]] std::vector<bool> verify(const lanes::Verifier& verifier) const;

 private:
  struct Entry {
    crypto::PublicKey key;
    std::vector<Byte> covered;
    crypto::Signature signature;
  };

  std::vector<Entry> entries_;
};

/// Views the list that it came from.
struct RangingReceipt {
  KeyId beacon{};
  UnixMillis time;
  ByteView bytes;
};

/// A CBOR array of at most 16 receipts. Errors: errc::cbor_*, those of parse_receipt.
[[nodiscard]] Result<std::vector<RangingReceipt>> read_ranging(ByteView list);

/// Knows the beacons of all of a fleet's charters. Not thread-safe.
class RangingVerifier {
 public:
  /// `charters` must outlive the verifier.
  explicit RangingVerifier(const CharterChain& charters);

  /// Errors: those of verify_receipt.
  [[nodiscard]] Result<void> verify(ByteView message, const crypto::PublicKey& chip) const;

  /// Checks all but the signature, which it adds to `signatures`. Returns its index there.
  [[nodiscard]] Result<std::size_t> check(ByteView message, const crypto::PublicKey& chip,
                                          SignatureGroup& signatures) const;

 private:
  [[nodiscard]] Result<ranging::ReceiptExpectation> expect(ByteView message,
                                                           const crypto::PublicKey& chip) const;

  std::map<KeyId, order::BeaconEntry> beacons_;
};

}  // namespace daymark::authority
