#include "daymark/authority/gpus/ranging_receipts.h"

#include "daymark/cbor/reader.h"
#include "daymark/ranging/errors.h"
#include "daymark/ranging/receipt_content.h"

namespace daymark::authority {

Result<std::vector<RangingReceipt>> read_ranging(ByteView list) {
  constexpr std::size_t ranging_receipts_max = 16;
  cbor::Reader reader(list);
  DAYMARK_TRY(const std::size_t count, reader.enter_array(ranging_receipts_max));
  std::vector<RangingReceipt> out(count);
  for (RangingReceipt& receipt : out) {
    DAYMARK_TRY(receipt.bytes, reader.read_bytes(1, ranging::receipt_size_max));
    DAYMARK_TRY(const ranging::Receipt claimed, ranging::parse_receipt(receipt.bytes));
    receipt.beacon = claimed.beacon;
    receipt.time = claimed.time;
  }
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

RangingVerifier::RangingVerifier(const CharterChain& charters) {
  for (const CharterLink* const link : charters.links()) {
    const Result<order::Charter> charter = order::parse_charter(link->charter.encoded);
    if (!charter) continue;
    for (const order::BeaconEntry& beacon : charter->beacon_list())
      beacons_[crypto::key_id(beacon.key)] = beacon;
  }
}

Result<ranging::ReceiptExpectation> RangingVerifier::expect(ByteView message,
                                                            const crypto::PublicKey& chip) const {
  DAYMARK_TRY(const ranging::Receipt claimed, ranging::parse_receipt(message));
  const auto beacon = beacons_.find(claimed.beacon);
  if (beacon == beacons_.end()) return fail(errc::receipt_beacon);
  return ranging::ReceiptExpectation{&beacon->second, chip, claimed.chip_nonce};
}

Result<void> RangingVerifier::verify(ByteView message, const crypto::PublicKey& chip) const {
  DAYMARK_TRY(const ranging::ReceiptExpectation expected, expect(message, chip));
  DAYMARK_CHECK(ranging::verify_receipt(message, expected));
  return ok();
}

Result<std::size_t> RangingVerifier::check(ByteView message, const crypto::PublicKey& chip,
                                           SignatureGroup& signatures) const {
  DAYMARK_TRY(const ranging::ReceiptExpectation expected, expect(message, chip));
  DAYMARK_TRY(const cbor::Sign1 root, ranging::check_receipt_content(message, expected));
  return signatures.add(root, ranging::receipt_root_purpose, expected.beacon->key);
}

}  // namespace daymark::authority
