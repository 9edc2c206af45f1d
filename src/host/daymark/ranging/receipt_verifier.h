// Verifies many receipts, with one signature check per batch and one Merkle path per receipt.
#pragma once

#include <deque>
#include <map>

#include "daymark/ranging/receipt.h"

namespace daymark::ranging {

/// What verifying has cost so far.
struct ReceiptCosts {
  std::uint64_t signatures = 0;  ///< roots that were not known
  std::uint64_t paths = 0;
};

/// Gives exactly the results of verify_receipt, but caches valid roots by their bytes and signing
/// key. Invalid roots are not cached, and the oldest root is evicted first. Not thread-safe.
class ReceiptVerifier {
 public:
  static constexpr std::size_t roots_default = 64;

  explicit ReceiptVerifier(std::size_t roots_max = roots_default) : roots_max_(roots_max) {}

  /// Errors: those of verify_receipt.
  [[nodiscard]] Result<VerifiedReceipt> verify(ByteView message,
                                               const ReceiptExpectation& expected);

  [[nodiscard]] const ReceiptCosts& costs() const { return costs_; }

  [[nodiscard]] std::size_t known_roots() const { return roots_.size(); }

 private:
  [[nodiscard]] Result<CheckedRoot> checked(ByteView root, const crypto::PublicKey& beacon);

  std::size_t roots_max_;
  std::map<Digest, CheckedRoot> roots_;
  std::deque<Digest> oldest_first_;
  ReceiptCosts costs_;
};

}  // namespace daymark::ranging
