// Verifies GPUs, one page at a time. A failure for one GPU does not affect the others.
#include <array>
#include <set>

#include "question.h"

#include "daymark/base/hex.h"
#include "daymark/bundle/format.h"
#include "daymark/governor/documents.h"
#include "daymark/order/errors.h"
#include "daymark/order/leaf.h"
#include "daymark/order/voucher.h"
#include "daymark/ranging/errors.h"
#include "daymark/ranging/receipt.h"

namespace daymark::console {

namespace {

constexpr std::array<std::string_view, governor::standing_max + 1> standing_names{
    "unprovisioned", "observing", "licensed", "grace", "lapsed", "suspended", "released"};
constexpr std::array<std::string_view, 4> fence_names{"none", "inside", "outside", "stale"};

/// Answers each item of a list as a separate question.
template <class Judge>
Outcome<Json> each_item(Question& question, Judge judge) {
  DAYMARK_TRY(const std::size_t count, question.in.enter_array(bundle::parts_max));
  Json out = Json::array();
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(const ByteView encoded, question.in.read_item());
    Question item{cbor::Reader(encoded), question.language};
    out.push_back(question.settle(judge(item)));
  }
  return out;
}

Outcome<Json> enrolment_json(Session& session, Question& item) {
  DAYMARK_TRY(const governor::OrderParts parts, item.message());
  DAYMARK_TRY(const order::ProvenOrder proven, session.prove(parts));
  if (proven.order().kind != order::OrderKind::enrol) return refuse(errc::order_kind, "enrolment");
  DAYMARK_TRY(const order::EnrolContent content, order::parse_enrol(proven.content()));
  DAYMARK_TRY(const order::ChipLabel label, order::parse_chip_label(content.voucher));
  return Json{{"chip", to_hex(crypto::chip_id(content.chip).view())},
              {"order", to_hex(proven.order().hash)},
              {"model", label.model},
              {"serial", label.serial},
              {"logged", proven.logged_at().value}};
}

Json claims_json(const governor::Attestation& claims, Language language) {
  const ledger::Sums& used = claims.ledger.totals;
  return {{"chip", to_hex(crypto::chip_id(claims.chip).view())},
          {"standing", standing_names[static_cast<std::size_t>(claims.standing)]},
          {"reason", claims.reason == Errc{} ? "" : sentence(claims.reason, language)},
          {"time", claims.clock.earliest.value},
          {"licence", claims.licence},
          {"fence", fence_names[static_cast<std::size_t>(claims.fence)]},
          {"firmware", to_hex(claims.firmware)},
          {"refusals", claims.refusals},
          {"chipMillis", used.chip_millis.value},
          {"joules", used.joules.value},
          {"teraOpsLow", used.ops_low.value},
          {"teraOpsHigh", used.ops_high.value},
          {"rangings", Json::array()}};
}

Result<const order::BeaconEntry*> beacon_of(const Session& session, const KeyId& key) {
  for (const order::Charter* const charter : session.succession) {
    for (const order::BeaconEntry& beacon : charter->beacon_list())
      if (crypto::key_id(beacon.key) == key) return &beacon;
  }
  return fail(errc::receipt_beacon);
}

Outcome<Json> ranging_json(const Session& session, ByteView encoded,
                           const crypto::PublicKey& chip) {
  DAYMARK_TRY(const ranging::Receipt claimed, ranging::parse_receipt(encoded));
  DAYMARK_TRY(const order::BeaconEntry* const beacon, beacon_of(session, claimed.beacon));
  DAYMARK_TRY(const ranging::VerifiedReceipt verified,
              ranging::verify_receipt(encoded, {beacon, chip, claimed.chip_nonce}));
  const ranging::Receipt& receipt = verified.receipt();
  return Json{{"beacon", beacon->name},
              {"latitudeE7", receipt.place.latitude},
              {"longitudeE7", receipt.place.longitude},
              {"roundTripNanos", receipt.least_round_trip.value},
              {"time", receipt.time.value}};
}

/// True if a checkpoint that a GPU relied on can only belong to the log that the page reads.
bool has_one_log(const Session& session) {
  std::set<std::string_view> origins;
  for (const order::Charter* const charter : session.succession) {
    const Result<tlog::Policy> policy = tlog::Policy::parse(charter->log_policy);
    if (!policy) return false;
    for (const tlog::VerifierKey& log : policy->logs())
      origins.insert(log.name);
  }
  return origins.size() == 1;
}

/// Reads [attestation, [ranging…]]. The answer names the GPU whose key signed, and the caller must
/// compare it with the expected one.
Outcome<Json> statement_json(const Session& session, Question& item, bool one_log) {
  DAYMARK_CHECK(item.in.enter_array_of(2));
  DAYMARK_TRY(const ByteView attestation, item.bytes());
  DAYMARK_TRY(const auto rangings, item.byte_strings());
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(attestation));
  DAYMARK_TRY(const auto stated, governor::parse_attestation(message.payload));
  governor::DocumentScratch scratch{};
  DAYMARK_TRY(const auto claims, governor::verify_attestation(attestation, stated.chip, scratch));
  Json out = claims_json(claims, item.language);
  if (one_log && claims.checkpoint.size.value != 0 &&
      claims.fleet == session.succession.front()->fleet) {
    out["head"] = {{"size", claims.checkpoint.size.value},
                   {"root", to_hex(claims.checkpoint.root)}};
  }
  for (const ByteView ranging : rangings) {
    DAYMARK_TRY(Json verified, ranging_json(session, ranging, claims.chip));
    out["rangings"].push_back(std::move(verified));
  }
  return out;
}

/// [leaf, index, path].
Outcome<Json> leaf_json(const order::ProvenOrder& batch, Question& item) {
  DAYMARK_CHECK(item.in.enter_array_of(3));
  DAYMARK_TRY(const ByteView encoded, item.bytes());
  DAYMARK_TRY(const std::uint64_t index, item.in.read_unsigned());
  DAYMARK_TRY(const auto path, item.digests());
  order::Leaf storage;
  DAYMARK_TRY(const auto proven, order::prove_leaf(encoded, {{index}, path}, batch, storage));
  const order::Leaf& leaf = proven.leaf();
  return Json{{"chip", to_hex(leaf.chip.view())},  {"batch", to_hex(batch.order().hash)},
              {"logged", batch.logged_at().value}, {"denied", leaf.kind == order::LeafKind::denial},
              {"reason", leaf.denial_reason},      {"notAfter", leaf.not_after.value},
              {"allowance", leaf.allowance.value}, {"clusterMax", leaf.cluster_max},
              {"notBefore", leaf.not_before.value}};
}

}  // namespace

Outcome<Json> prove_enrolments(Session& session, Question& question) {
  return each_item(question, [&](Question& item) { return enrolment_json(session, item); });
}

Outcome<Json> verify_statements(Session& session, Question& question) {
  const bool one_log = has_one_log(session);
  return each_item(question,
                   [&](Question& item) { return statement_json(session, item, one_log); });
}

Outcome<Json> prove_leaves(Session& session, Question& question) {
  DAYMARK_TRY(const governor::OrderParts parts, question.message());
  const Result<order::ProvenOrder> batch = session.prove(parts);
  return each_item(question, [&](Question& item) {
    return batch ? leaf_json(*batch, item) : refuse(batch.error().code, "batch");
  });
}

}  // namespace daymark::console
