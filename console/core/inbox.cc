// What waits for signatures, derived from the bytes that would be signed, as in `daymark inbox`.
#include "question.h"

#include "daymark/authority/client/inbox_item.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/carried_text.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/check_order.h"
#include "daymark/order/describe.h"
#include "daymark/order/errors.h"
#include "daymark/order/timing.h"

namespace daymark::console {

namespace {

Json inbox_item_json(const client::InboxItem& item, ByteView encoded,
                     const order::Charter& charter) {
  return {{"id", to_hex(item.id)},
          {"encoded", to_hex(encoded)},
          {"state", name_of(item.state)},
          {"problem", item.problem},
          {"signers", signer_names(item.signed_by, charter)},
          {"decliners", signer_names(item.declined_by, charter)},
          {"waitsFor", signer_names(item.waits_for, charter)}};
}

Json charter_changes_json(const order::Charter& charter, ByteView encoded) {
  Json out = Json::array();
  const Result<order::Charter> next = order::parse_charter(encoded);
  if (!next) return out;
  for (const auto& [member, before, after] : order::differences(charter, *next))
    out.push_back({{"member", member}, {"before", before}, {"after", after}});
  return out;
}

/// An invalid proposal gets no description, because its content cannot be relied on.
Outcome<Json> proposal_json(const authority::ListedProposal& listed,
                            const authority::ProposalList& list, const order::Charter& charter,
                            UnixMillis now, Language language) {
  DAYMARK_TRY(const client::InboxItem item, client::proposal_item(listed, list, charter, now));
  if (!item.file) return refuse(errc::order_malformed, "proposal");
  DAYMARK_TRY(const order::Order order, order::parse_order(item.file->payload));
  Json out = inbox_item_json(item, listed.order_file, charter);
  out["kind"] = order::name_of(order.kind);
  out["charter"] = to_hex(order.charter);
  if (item.state == client::InboxState::invalid) return out;
  const ByteView content = item.file->content;
  const order::Timing timing = order::timing_of(order, charter, now);
  Json needed = Json::array();
  for (const tlog::MemberSet set :
       authority::remaining_signers(charter, order.kind, item.signed_by, item.declined_by))
    needed.push_back(signer_names(set, charter));
  out["order"] = {
      {"kind", order::name_of(order.kind)},
      {"needed", std::move(needed)},
      {"issued", order.issued.value},
      {"deadline", timing.deadline.value},
      {"starts", timing.starts > now ? timing.starts.value : 0},
      {"hasFixedStart", order::timing_of(order, charter, timing.deadline).starts == timing.starts},
      {"until", order.until.value},
      {"changes", order.kind == order::OrderKind::amend ? charter_changes_json(charter, content)
                                                        : Json::array()},
      {"words", order::describe_order({&order, &charter, content, item.signed_by, {}}, language)}};
  DAYMARK_CHECK(add_scope(order, content, out["order"]));
  return out;
}

}  // namespace

Outcome<Json> read_order_file(Session& session, Question& question) {
  DAYMARK_TRY(const Digest named, question.digest());
  DAYMARK_TRY(const order::Charter* const charter, session.charter(named));
  DAYMARK_TRY(const UnixMillis now, question.time());
  DAYMARK_TRY(const ByteView encoded, question.bytes());
  DAYMARK_TRY(const order::OrderFile file, order::parse_order_file(encoded));
  DAYMARK_CHECK(order::check_order(file, *charter, now));
  return proposal_json({{encoded.begin(), encoded.end()}, {}}, {}, *charter, now,
                       question.language);
}

Outcome<Json> read_inbox(Session& session, Question& question) {
  DAYMARK_TRY(const Digest named, question.digest());
  DAYMARK_TRY(const order::Charter* const charter, session.charter(named));
  DAYMARK_TRY(const UnixMillis now, question.time());
  DAYMARK_TRY(const ByteView encoded, question.bytes());
  DAYMARK_TRY(const auto admissions, question.byte_strings());
  DAYMARK_TRY(const authority::ProposalList list, authority::parse_proposal_list(encoded));
  Json out{{"proposals", Json::array()}, {"admissions", Json::array()}};
  for (const authority::ListedProposal& listed : list.proposals) {
    DAYMARK_TRY(out["proposals"].emplace_back(),
                proposal_json(listed, list, *charter, now, question.language));
  }
  for (const ByteView one : admissions) {
    DAYMARK_TRY(const authority::Admission admission, authority::parse_admission(one));
    const client::InboxItem item = client::admission_item(admission, list, *charter, now);
    Json& row = out["admissions"].emplace_back(
        inbox_item_json(item, print_admission(item.admission), *charter));
    row["chip"] = to_hex(crypto::chip_id(admission.chip).view());
    row["model"] = admission.model;
    row["serial"] = admission.serial;
    row["carried"] = printed_json(order::carried_to_json(admission.carried));
  }
  return out;
}

}  // namespace daymark::console
