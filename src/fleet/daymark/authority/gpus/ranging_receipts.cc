#include "daymark/authority/gpus/ranging_receipts.h"

#include <algorithm>
#include <array>

#include "daymark/cbor/errors.h"
#include "daymark/cbor/reader.h"
#include "daymark/ranging/errors.h"
#include "daymark/ranging/receipt_content.h"

namespace daymark::authority {

Result<std::size_t> SignatureGroup::add(const cbor::Sign1& message, std::string_view purpose,
                                        const crypto::PublicKey& key) {
  if (message.key != crypto::key_id(key)) return fail(errc::cose_signature);
  std::vector<Byte> covered(message.payload.size() + purpose.size() + cbor::sig_structure_overhead);
  DAYMARK_TRY(const ByteView written, cbor::signed_bytes(message, purpose, covered));
  covered.resize(written.size());
  entries_.push_back({key, std::move(covered), message.signature});
  return entries_.size() - 1;
}

std::vector<bool> SignatureGroup::verify(const lanes::Verifier& verifier) const {
  constexpr std::size_t at_once = 256;
  std::vector<bool> out;
  while (out.size() < entries_.size()) {
    const auto rest = std::span(entries_).subspan(out.size());
    std::vector<lanes::SignedMessage> messages;
    for (const Entry& one : rest.first(std::min(rest.size(), at_once)))
      messages.push_back({&one.key, one.covered, &one.signature});
    std::array<bool, at_once> space{};
    const std::span<bool> valid = std::span(space).first(messages.size());
    verifier.verify(messages, valid);
    out.insert(out.end(), valid.begin(), valid.end());
  }
  return out;
}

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
