#include "daymark/authority/gpus/chip_desk.h"

#include "daymark/authority/gpus/ranging_receipts.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/sync/statements.h"
#include "daymark/cbor/encode.h"

namespace daymark::authority {

namespace {

/// Returns the finding.
Outcome<Errc> store_alone(Records& records, UnixMillis now, sync::Submission one,
                          const CharterChain* charters = nullptr) {
  const Caller anybody;
  one.caller = &anybody;
  sync::store_statements({records, *lanes::library_verifier(), now, charters}, std::array{&one});
  DAYMARK_CHECK(one.stored);
  return one.finding;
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

Outcome<void> ChipDesk::take_receipt(ByteView message) {
  DAYMARK_TRY(const ChipRecord signer, signer_of(message));
  DAYMARK_CHECK(store_alone(records_, clock_.now(), {sync::Kind::receipt, signer.chip, message}));
  return {};
}

Outcome<AttestationFinding> ChipDesk::take_attestation(ByteView message) {
  DAYMARK_TRY(const ChipRecord signer, signer_of(message));
  DAYMARK_TRY(const Errc finding,
              store_alone(records_, clock_.now(), {sync::Kind::attestation, signer.chip, message}));
  return AttestationFinding{finding == Errc{}, finding};
}

Outcome<void> ChipDesk::take_ranging(const ChipId& id, ByteView list,
                                     const CharterChain& charters) {
  DAYMARK_CHECK(store_alone(records_, clock_.now(), {sync::Kind::ranging, id, list}, &charters));
  return {};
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
