// Keeps the trusted charters, and verifies orders and appeals against them.
#include "question.h"

#include "daymark/base/hex.h"
#include "daymark/order/appeal.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/describe.h"
#include "daymark/order/errors.h"
#include "daymark/order/named.h"

namespace daymark::console {

namespace {

Outcome<Json> append_charter(Session& session, ByteView encoded) {
  DAYMARK_TRY(const Digest hash, session.charters.add({encoded.begin(), encoded.end()}));
  const order::Charter& charter = *session.succession.emplace_back(session.charters.find(hash));
  Json parties = Json::array();
  for (const order::Party& party : charter.party_list()) {
    parties.push_back(
        {{"name", party.name},
         {"isOwner", &party == charter.owner()},
         {"keys", Json::array({to_hex(party.key.bytes), to_hex(party.spare.bytes)})}});
  }
  return Json{{"hash", to_hex(hash)},
              {"parties", std::move(parties)},
              {"appealPeriod", charter.bounds.appeal.value},
              {"encoded", to_hex(encoded)},
              {"name", charter.name},
              {"trial", charter.trial},
              {"meteringOnly", order::is_metering_only(charter)},
              {"notice", charter.bounds.notice.value},
              {"suspensionLongest", charter.bounds.suspension_longest.value}};
}

}  // namespace

Result<void> add_scope(const order::Order& order, ByteView content, Json& out) {
  DAYMARK_TRY(const auto targets, order::named_targets(order.kind, content));
  out["wholeFleet"] = order.stream() != order::Stream::chip;
  out["chips"] = Json::array();
  for (const order::Target& target : targets)
    out["chips"].push_back(to_hex(target.chip.view()));
  const auto scope = order::parse_scope(content);
  out["reason"] = scope ? scope->reason : "";
  out["confirms"] = scope ? to_hex(scope->appeal) : "";
  return ok();
}

Outcome<Json> trust_charter(Session& session, Question& question) {
  if (!session.succession.empty()) return refuse(errc::order_successor, "charter");
  DAYMARK_TRY(const ByteView encoded, question.bytes());
  return append_charter(session, encoded);
}

/// If a charter has two amendments, the one logged first counts (PROTOCOL §2.2). The page must
/// therefore pass them in log order.
Outcome<Json> take_amendment(Session& session, Question& question) {
  DAYMARK_TRY(const governor::OrderParts parts, question.message());
  DAYMARK_TRY(const order::ProvenOrder proven, session.prove(parts));
  const bool follows = proven.order().kind == order::OrderKind::amend &&
                       proven.order().charter == session.succession.back()->hash;
  if (!follows) return refuse(errc::order_successor, "amendment");
  return append_charter(session, proven.content());
}

Outcome<Json> prove_order(Session& session, Question& question) {
  DAYMARK_TRY(const governor::OrderParts parts, question.message());
  DAYMARK_TRY(const order::ProvenOrder proven, session.prove(parts));
  const order::Order& order = proven.order();
  DAYMARK_TRY(const order::Charter* const charter, session.charter(order.charter));
  order::OrderView view{&order, charter, proven.content(), proven.signers(), {}};
  if (proven.is_logged()) view.logged_at = proven.logged_at();
  Json out{{"hash", to_hex(order.hash)},
           {"kind", order::name_of(order.kind)},
           {"charter", to_hex(order.charter)},
           {"signers", signer_names(proven.signers(), *charter)},
           {"issued", order.issued.value},
           {"logged", view.logged_at.value_or(UnixMillis{}).value},
           {"binds", proven.binds_at().value},
           {"until", order.until.value},
           {"words", order::describe_order(view, question.language)}};
  DAYMARK_CHECK(add_scope(order, proven.content(), out));
  return out;
}

Outcome<Json> prove_appeal(Session& session, Question& question) {
  DAYMARK_TRY(const Digest named, question.digest());
  DAYMARK_TRY(const order::Charter* const charter, session.charter(named));
  order::AppealMessage message;
  DAYMARK_TRY(message.envelope, question.bytes());
  DAYMARK_TRY(message.proof, question.text());
  DAYMARK_TRY(const auto proven, order::prove_appeal(message, *charter, session.scratch));
  return Json{{"hash", to_hex(proven.appeal().hash)},
              {"order", to_hex(proven.appeal().order)},
              {"text", proven.appeal().text},
              {"logged", proven.logged_at().value},
              {"term", (proven.logged_at() + charter->bounds.appeal).value}};
}

}  // namespace daymark::console
