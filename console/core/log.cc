// Verifies the log: the signatures on a checkpoint, the validity of entries, and their Merkle tree.
#include "question.h"

#include "daymark/base/hex.h"
#include "daymark/monitor/head_book.h"
#include "daymark/order/appeal.h"
#include "daymark/order/errors.h"
#include "daymark/order/finding.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/tiles.h"
#include "daymark/usage/billing/commitment.h"

namespace daymark::console {

namespace {

/// Every member of a policy, with the time of its cosignature or 0.
Json cosigners_json(const tlog::Checkpoint& checkpoint, const tlog::Policy& policy) {
  Json out = Json::array();
  for (std::size_t i = 0; i < policy.member_count(); ++i) {
    const auto time = tlog::verify_cosignature(checkpoint, policy.witness_key(i));
    out.push_back({{"name", policy.member_name(i)}, {"time", time ? time->value : 0}});
  }
  return out;
}

/// An entry does not record when it was logged, so a rule about time fails only if no time could
/// satisfy it.
Result<void> judge_order(Session& session, ByteView entry, Json& out) {
  DAYMARK_TRY(const order::SignedOrder read, order::parse_signed_order(entry));
  const order::Order& order = read.order;
  out["kind"] = order::name_of(order.kind);
  out["order"] = to_hex(order.hash);
  out["issued"] = order.issued.value;
  out["count"] = order.count;
  DAYMARK_TRY(const order::Charter* const charter, session.charter(order.charter));
  const order::OrderCase what{
      .order = &read, .charter = charter, .logged = {{}, std::max(order.issued, order.expires)}};
  DAYMARK_TRY(const order::Lawful lawful,
              order::check_lawful(what, session.scratch.policy, session.scratch.rest));
  out["signers"] = signer_names(lawful.signers, *charter);
  return ok();
}

Result<void> judge_appeal(const Session& session, ByteView entry, Json& out) {
  DAYMARK_TRY(const order::Appeal appeal, order::read_appeal_entry(entry));
  out["kind"] = "appeal";
  out["order"] = to_hex(appeal.order);
  out["issued"] = appeal.issued.value;
  for (const order::Charter* const charter : session.succession) {
    if (!order::verify_appeal(entry, *charter)) continue;
    out["signers"].push_back(charter->owner()->name);
    return ok();
  }
  return fail(errc::appeal_signer);
}

/// The parties whose signatures on a finding are valid.
tlog::MemberSet finding_signers(const cbor::Sign& finding, const order::Charter& charter) {
  tlog::MemberSet out = 0;
  for (const cbor::SignerEntry& signer : finding.signer_list()) {
    const auto index = charter.party_of(signer.key);
    if (!index) continue;
    const order::Party& party = charter.parties[*index];
    const auto& key = crypto::key_id(party.key) == signer.key ? party.key : party.spare;
    if (cbor::verify_signer(finding, signer, order::finding_purpose, key)) out |= 1U << *index;
  }
  return out;
}

/// PROTOCOL §4.3. The content is encrypted, so this checks only that the quorum for a suspension
/// signed it.
Result<void> judge_finding(const Session& session, ByteView entry, Json& out) {
  DAYMARK_TRY(const cbor::Sign finding, cbor::parse_sign(entry));
  out["kind"] = "finding";
  for (const order::Charter* const charter : session.succession) {
    const tlog::MemberSet signers = finding_signers(finding, *charter);
    const auto quorum = order::quorum_of(*charter, order::OrderKind::suspend);
    if (!quorum || !quorum->met_by(signers)) continue;
    out["signers"] = signer_names(signers, *charter);
    return ok();
  }
  return fail(errc::order_quorum);
}

Result<void> judge_entry(Session& session, ByteView entry, Json& out) {
  if (order::is_appeal_entry(entry)) return judge_appeal(session, entry, out);
  if (order::is_finding_entry(entry)) return judge_finding(session, entry, out);
  if (!billing::parse_commitment(entry)) return judge_order(session, entry, out);
  // A commitment to the usage ledger orders nothing, so it needs no signature.
  out["kind"] = "usage";
  return ok();
}

/// An entry bundle and its width.
Result<std::vector<ByteView>> read_tile(Question& question) {
  DAYMARK_TRY(const ByteView tile, question.bytes());
  DAYMARK_TRY(const std::uint64_t width, question.in.read_unsigned_up_to(tlog::tile_width));
  return tlog::parse_bundle(tile, static_cast<unsigned>(width));
}

}  // namespace

Outcome<Json> verify_head(Session& session, Question& question) {
  DAYMARK_TRY(const Digest named, question.digest());
  DAYMARK_TRY(const order::Charter* const charter, session.charter(named));
  DAYMARK_TRY(const std::string_view note, question.text());
  DAYMARK_TRY(const tlog::Checkpoint checkpoint, tlog::parse_checkpoint(note));
  DAYMARK_TRY(const tlog::Policy witnesses, tlog::Policy::parse(charter->log_policy));
  DAYMARK_TRY(const tlog::Policy mirrors, tlog::Policy::parse(charter->mirror_policy));
  const monitor::HeadBook book({&witnesses, &mirrors});
  DAYMARK_TRY(const monitor::KnownHead head, book.authenticate(std::string(note), {}));
  if (!head.by_log) return refuse(errc::checkpoint_unsigned, "checkpoint");
  return Json{{"note", note},
              {"origin", head.origin},
              {"size", head.head.size.value},
              {"root", to_hex(head.head.root)},
              {"cosigned", head.witnessed_at && head.mirrored},
              {"time", head.witnessed_at.value_or(UnixMillis{}).value},
              {"witnesses", cosigners_json(checkpoint, witnesses)},
              {"mirrors", cosigners_json(checkpoint, mirrors)}};
}

Outcome<Json> judge_entries(Session& session, Question& question) {
  DAYMARK_TRY(const auto entries, read_tile(question));
  const Json blank{{"kind", "unreadable"},
                   {"order", ""},
                   {"issued", 0},
                   {"count", 0},
                   {"signers", Json::array()}};
  Json out = Json::array();
  for (const ByteView entry : entries) {
    Json& row = out.emplace_back(blank);
    const Result<void> lawful = judge_entry(session, entry, row);
    if (!lawful) row.update(question.refusal(lawful.error()));
  }
  return out;
}

/// First truncates the tree to the tile's first entry, because a partial tile is read again as it
/// grows.
Outcome<Json> append_entries(Session& session, Question& question) {
  DAYMARK_TRY(const auto entries, read_tile(question));
  DAYMARK_TRY(const auto first, question.in.read_unsigned_up_to(session.log.size().value));
  session.log.truncate({first});
  for (const ByteView entry : entries)
    session.log.append(entry);
  return Json();
}

Outcome<Json> root_at(Session& session, Question& question) {
  DAYMARK_TRY(const std::uint64_t size, question.in.read_unsigned());
  DAYMARK_TRY(const tlog::TreeHead head, session.log.head_at({size}));
  return Json(to_hex(head.root));
}

}  // namespace daymark::console
