#include "daymark/authority/chip_desk.h"

#include <algorithm>
#include <memory>
#include <ranges>

#include "daymark/authority/errors.h"
#include "daymark/authority/order_check.h"
#include "daymark/authority/order_streams.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"
#include "daymark/ranging/errors.h"
#include "daymark/ranging/receipt.h"

namespace daymark::authority {

namespace {

constexpr std::size_t ranging_receipts_max = 16;

/// Views the list.
struct RangingReceipt {
  KeyId beacon{};
  ByteView bytes;
};

Result<std::vector<RangingReceipt>> read_ranging(ByteView list) {
  cbor::Reader reader(list);
  DAYMARK_TRY(const std::size_t count, reader.enter_array(ranging_receipts_max));
  std::vector<RangingReceipt> out(count);
  for (RangingReceipt& receipt : out) {
    DAYMARK_TRY(receipt.bytes, reader.read_bytes(1, ranging::receipt_size_max));
    DAYMARK_TRY(const ranging::Receipt claimed, ranging::parse_receipt(receipt.bytes));
    receipt.beacon = claimed.beacon;
  }
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

/// When the beacon signed it.
Result<UnixMillis> verify_ranging(ByteView message, const crypto::PublicKey& chip,
                                  const CharterChain& charters) {
  DAYMARK_TRY(const ranging::Receipt claimed, ranging::parse_receipt(message));
  for (const CharterLink* const link : charters.links() | std::views::reverse) {
    DAYMARK_TRY(const order::Charter charter, order::parse_charter(link->charter.encoded));
    for (const order::BeaconEntry& beacon : charter.beacon_list()) {
      if (crypto::key_id(beacon.key) != claimed.beacon) continue;
      DAYMARK_CHECK(ranging::verify_receipt(message, {&beacon, chip, claimed.chip_nonce}));
      return claimed.time;
    }
  }
  return fail(errc::receipt_beacon);
}

}  // namespace

Outcome<ChipRecord> ChipDesk::chip(const ChipId& id) {
  DAYMARK_TRY(auto found, records_.chip(id));
  if (!found) return refuse(errc::authority_chip_unknown, "chip");
  return *std::move(found);
}

Outcome<ChipRecord> ChipDesk::signer_of(ByteView message) {
  DAYMARK_TRY(const cbor::Sign1 parsed, about(cbor::parse_sign1(message), "message"));
  DAYMARK_TRY(auto found, records_.chip_of_key(parsed.key));
  if (!found) return refuse(errc::authority_chip_unknown, "message");
  return *std::move(found);
}

Outcome<void> ChipDesk::check_newer_attestation(const ChipRecord& chip, std::uint64_t counter) {
  DAYMARK_TRY(const std::vector<Byte> stored, attestation(chip.chip));
  if (stored.empty()) return {};
  const auto scratch = std::make_unique<governor::DocumentScratch>();
  DAYMARK_TRY(const governor::Attestation last,
              about(governor::verify_attestation(stored, chip.key, *scratch), "attestation"));
  return counter >= last.counter ? Outcome<void>{}
                                 : refuse(errc::authority_document_old, "attestation");
}

Outcome<void> ChipDesk::take_receipt(ByteView message) {
  DAYMARK_TRY(const ChipRecord signer, signer_of(message));
  const auto scratch = std::make_unique<governor::DocumentScratch>();
  DAYMARK_TRY(const governor::OrderReceipt receipt,
              about(governor::verify_order_receipt(message, signer.key, *scratch), "receipt"));
  const ByteView parts[] = {receipt.order, message};
  return store(DocumentKind::receipt, signer.chip, parts);
}

Outcome<AttestationFinding> ChipDesk::take_attestation(ByteView message) {
  DAYMARK_TRY(const ChipRecord signer, signer_of(message));
  const auto scratch = std::make_unique<governor::DocumentScratch>();
  DAYMARK_TRY(const governor::Attestation claims,
              about(governor::verify_attestation(message, signer.key, *scratch), "attestation"));
  DAYMARK_CHECK(check_newer_attestation(signer, claims.counter));
  const ByteView parts[] = {ByteView{}, message};
  DAYMARK_CHECK(store(DocumentKind::attestation, signer.chip, parts));
  DAYMARK_TRY(const bool fleet_known, is_on_record({}, claims.fleet_head));
  DAYMARK_TRY(const bool own_known, is_on_record(signer.chip, claims.own_head));
  const bool consistent = fleet_known && own_known;
  return AttestationFinding{consistent, consistent ? Errc{} : errc::authority_attestation_fork};
}

Outcome<bool> ChipDesk::is_on_record(const std::optional<ChipId>& chip,
                                     const order::StreamHead& head) {
  if (head.seq == 0) return head.hash == Digest{};
  DAYMARK_TRY(const auto stored, records_.order(head.hash));
  if (!stored) return false;
  DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, parse_file(stored->file));
  DAYMARK_TRY(const auto places,
              about(stated_places(parsed->order, parsed->file.content), "order"));
  return std::ranges::any_of(places, [&](const StatedPlace& place) {
    return place.at.chip == chip && place.at.seq == head.seq;
  });
}

Outcome<void> ChipDesk::take_ranging(const ChipId& id, ByteView list,
                                     const CharterChain& charters) {
  DAYMARK_TRY(const ChipRecord known, chip(id));
  DAYMARK_TRY(const auto receipts, about(read_ranging(list), "ranging"));
  DAYMARK_TRY(const auto stored, records_.documents(DocumentKind::ranging, id));
  // A stored receipt that is dated ahead, or that does not verify, keeps out no other.
  const auto is_later = [&](const Document& other, const RangingReceipt& receipt, UnixMillis time) {
    const Result<ranging::Receipt> said = ranging::parse_receipt(other.body);
    return equal(other.subject, receipt.beacon.view()) && said && said->time > time &&
           said->time <= clock_.now() + minutes(5) &&
           verify_ranging(other.body, known.key, charters);
  };
  Outcome<void> out;
  for (const RangingReceipt& receipt : receipts) {
    const Result<UnixMillis> time = verify_ranging(receipt.bytes, known.key, charters);
    if (!time) out = std::unexpected(Failure(time.error(), "ranging"));
    const auto keeps_out = [&](const Document& other) { return is_later(other, receipt, *time); };
    if (!time || std::ranges::any_of(stored, keeps_out)) continue;
    const std::array<ByteView, 2> parts{receipt.beacon.view(), receipt.bytes};
    DAYMARK_CHECK(store(DocumentKind::ranging, id, parts));
  }
  return out;
}

Outcome<void> ChipDesk::take_ranging(const ChipId& id, ByteView list) {
  DAYMARK_TRY(const ChipRecord known, chip(id));
  DAYMARK_TRY(const auto receipts, about(read_ranging(list), "ranging"));
  for (const RangingReceipt& receipt : receipts) {
    const ByteView parts[] = {receipt.beacon.view(), receipt.bytes};
    DAYMARK_CHECK(store(DocumentKind::ranging, known.chip, parts));
  }
  return {};
}

Outcome<void> ChipDesk::take_verdict(const ChipId& id, ByteView json) {
  DAYMARK_TRY(const ChipRecord known, chip(id));
  const Digest subject = crypto::sha256(json);
  const ByteView parts[] = {subject, json};
  DAYMARK_CHECK(store(DocumentKind::verdict, known.chip, parts));
  DAYMARK_TRY(const auto all, records_.documents(DocumentKind::verdict, id));
  for (std::size_t i = 0; i + verdicts_kept < all.size(); ++i)
    DAYMARK_CHECK(records_.remove_document(all[i]));
  return {};
}

Outcome<void> ChipDesk::store(DocumentKind kind, const ChipId& chip,
                              std::span<const ByteView> subject_and_body) {
  const ByteView subject = subject_and_body[0];
  const ByteView body = subject_and_body[1];
  return records_.put_document({.kind = kind,
                                .chip = chip,
                                .subject = {subject.begin(), subject.end()},
                                .body = {body.begin(), body.end()},
                                .received = clock_.now()});
}

Outcome<std::vector<Byte>> ChipDesk::attestation(const ChipId& chip) {
  DAYMARK_TRY(const auto found, records_.documents(DocumentKind::attestation, chip));
  return found.empty() ? std::vector<Byte>{} : found.back().body;
}

Outcome<std::vector<Byte>> ChipDesk::documents(DocumentKind kind, const ChipId& chip) {
  DAYMARK_TRY(const auto found, records_.documents(kind, chip));
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(found.size());
    for (const Document& document : found)
      writer.put_bytes(document.body);
  });
}

}  // namespace daymark::authority
