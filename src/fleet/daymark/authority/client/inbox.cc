#include "daymark/authority/client/inbox.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "daymark/authority/client/join_requests.h"
#include "daymark/authority/protocol/parsed_order.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/order/errors.h"
#include "daymark/order/named.h"

namespace daymark::client {

namespace {

using authority::party_bit;
using authority::ProposalList;
using order::OrderKind;

/// Also looks for the earlier charter of this fleet that an order may name.
Outcome<InboxItem> order_item(const authority::AuthorityClient& server,
                              const authority::ListedProposal& listed, const ProposalList& list,
                              const Signing& signing) {
  DAYMARK_TRY(InboxItem out, proposal_item(listed, list, signing.charter, signing.now));
  DAYMARK_TRY(const auto parsed, authority::parse_file(listed.order_file));
  const Digest& named = parsed->order.charter;
  if (named == signing.charter.hash) return out;
  DAYMARK_TRY(const std::string body, server.get("/charter?hash=" + to_hex(named)));
  const ByteView encoded = bytes_of(body);
  const Result<order::Charter> former = order::parse_charter(encoded);
  if (!former || former->hash != named || former->fleet != signing.charter.fleet) return out;
  out.former_charter.assign(encoded.begin(), encoded.end());
  out.state = InboxState::overtaken;
  out.problem = "The charter has been amended since it was drafted. Draft it again.";
  return out;
}

/// The client logs in with the first key, and the authority refuses what that party may not read.
bool first_key_may_read(const Signing& signing, OrderKind kind) {
  if (signing.keys.empty()) return true;
  const auto party = signing.charter.party_of(crypto::key_id(signing.keys.front()->public_key()));
  return !party || authority::may_read(signing.charter, *party, kind);
}

Outcome<void> add_licence_draft(Inbox& inbox, const authority::AuthorityClient& server,
                                const ProposalList& list, const Signing& signing) {
  DAYMARK_TRY(const auto draft, server.open_draft());
  if (!draft) return {};
  DAYMARK_TRY(InboxItem item, order_item(server, {draft->order_file, {}}, list, signing));
  if (item.kind != OrderKind::license) {
    return refuse(errc::order_kind, server.url(), "the draft is not a batch of licences");
  }
  item.type = InboxType::licence_draft;
  // Somebody may have posted the draft as a proposal too. It is listed once.
  std::erase_if(inbox.items, [&](const InboxItem& other) { return other.id == item.id; });
  inbox.items.push_back(std::move(item));
  return {};
}

/// The parties of these keys that can sign now, including those that change their mind.
tlog::MemberSet able_parties(const InboxItem& item, const Signing& signing) {
  return parties_of(signing) & (item.waits_for | item.declined_by);
}

ProposalResult result_of(const InboxItem& item, const Signing& signing) {
  ProposalResult out;
  out.id = item.id;
  out.kind = item.kind;
  out.signed_by = party_names(signing.charter, item.signed_by);
  out.needed = item.needed;
  out.timing.starts = signing.now;
  if (!item.file) return out;
  const Result<order::Order> order = order::parse_order(item.file->payload);
  if (order) out.timing = order::timing_of(*order, signing.charter, signing.now);
  return out;
}

Outcome<ProposalResult> sign_admission(const authority::AuthorityClient& server,
                                       const InboxItem& item, const Signing& signing) {
  if (able_parties(item, signing) == 0) return result_of(item, signing);
  authority::Admission admission = item.admission;
  DAYMARK_TRY(const bool enrolled, admit_chip(server, admission, signing));
  DAYMARK_TRY(const ProposalList list, fetch_proposals(server));
  ProposalResult out =
      result_of(admission_item(admission, list, signing.charter, signing.now), signing);
  out.submitted = out.logged = enrolled;
  if (enrolled) out.needed.clear();
  return out;
}

Outcome<ProposalResult> sign_licence_draft(const authority::AuthorityClient& server, InboxItem item,
                                           order::OrderFile file, const Signing& signing) {
  DAYMARK_TRY(item.signed_by, sign_with_keys(file, signing));
  DAYMARK_TRY(const std::string body, server.sign_draft(order::print_order_file(file)));
  DAYMARK_TRY(const auto answer, about(parse_json(body), server.url()));
  DAYMARK_TRY(const auto* accepted, about(required_field(answer, "accepted"), server.url()));
  add_missing_signers(item, signing.charter, item.signed_by);
  ProposalResult out = result_of(item, signing);
  out.submitted = out.logged = *accepted == true;
  if (out.submitted) out.needed.clear();
  return out;
}

/// A GPU has the maker's main key built in, and knows nothing of its spare.
bool is_voucher_by_spare(const InboxItem& item, const Signing& signing) {
  const order::Party* const maker = order::maker_of(signing.charter);
  if (item.type != InboxType::admission || !item.admission.voucher.empty() || maker == nullptr) {
    return false;
  }
  return maker->spare != maker->key && std::ranges::any_of(signing.keys, [&](const auto& key) {
           return key->public_key() == maker->spare;
         });
}

}  // namespace

Outcome<Inbox> fetch_inbox(const authority::AuthorityClient& server, const Signing& signing) {
  DAYMARK_TRY(const ProposalList list, fetch_proposals(server));
  Inbox out{{}, list.amendment_at};
  for (const authority::ListedProposal& listed : list.proposals) {
    DAYMARK_TRY(InboxItem item, order_item(server, listed, list, signing));
    out.items.push_back(std::move(item));
  }
  if (first_key_may_read(signing, OrderKind::enrol)) {
    DAYMARK_TRY(const std::vector<authority::Admission> admissions, server.admissions());
    for (const authority::Admission& admission : admissions)
      out.items.push_back(admission_item(admission, list, signing.charter, signing.now));
  }
  if (first_key_may_read(signing, OrderKind::license)) {
    DAYMARK_CHECK(add_licence_draft(out, server, list, signing));
  }
  return out;
}

Outcome<const InboxItem*> find_item(const Inbox& inbox, std::string_view id) {
  constexpr std::size_t shortest_prefix = 4;
  const std::string prefix = ascii_lower(id);
  const auto matches = [&](const InboxItem& item) {
    return prefix.size() >= shortest_prefix && to_hex(item.id).starts_with(prefix);
  };
  const auto count = std::ranges::count_if(inbox.items, matches);
  if (count == 1) return &*std::ranges::find_if(inbox.items, matches);
  return refuse(errc::usage_wrong, {},
                count == 0 ? fmt::format("Nothing in the inbox has the ID {}. It may have been "
                                         "submitted or replaced, or have expired. Run `daymark "
                                         "inbox` to list what is waiting.",
                                         sanitise(id))
                           : fmt::format("Several IDs start with {}. Give more digits.", prefix));
}

Outcome<void> check_signable(const InboxItem& item, const Signing& signing) {
  const std::string id = to_hex(item.id);
  const auto refused = [&](const std::string& why) {
    return refuse(errc::usage_wrong, id, fmt::format("{} cannot be signed. {}", id, why));
  };
  const bool is_dead = item.state == InboxState::overtaken || item.state == InboxState::invalid;
  if (is_dead) return refused(item.problem);
  if (is_voucher_by_spare(item, signing)) {
    return refused("A GPU accepts a voucher only from the maker's main key, not from its spare.");
  }
  const tlog::MemberSet own = parties_of(signing);
  if (able_parties(item, signing) != 0 || (own & item.signed_by) != 0) return {};
  if (own == 0) return refused("Specify a party's signing key with --key.");
  if (item.state == InboxState::blocked) return refused(item.problem);
  return refused(fmt::format("The next signature must come from {}, not from {}.",
                             item.type == InboxType::admission && !item.file
                                 ? names_text(signing.charter, item.waits_for)
                                 : item.needed,
                             names_text(signing.charter, own)));
}

Outcome<ProposalResult> sign_item(const authority::AuthorityClient& server, const InboxItem& item,
                                  const Signing& signing) {
  DAYMARK_CHECK(check_signable(item, signing));
  if (item.type == InboxType::admission || !item.file) return sign_admission(server, item, signing);
  if (item.type == InboxType::licence_draft) {
    return sign_licence_draft(server, item, *item.file, signing);
  }
  return sign_and_propose(server, *item.file, signing);
}

Outcome<tlog::MemberSet> decline_item(const authority::AuthorityClient& server,
                                      const InboxItem& item, const Signing& signing) {
  const tlog::MemberSet own = parties_of(signing);
  if ((own & ~item.signed_by) == 0) {
    return refuse(errc::usage_wrong, to_hex(item.id),
                  own == 0 ? "Specify a party's signing key with --key."
                           : fmt::format("{} has already signed, and a signature cannot be "
                                         "withdrawn. The other parties can still decline.",
                                         names_text(signing.charter, own)));
  }
  for (const auto& key : signing.keys) {
    const auto party = signing.charter.party_of(crypto::key_id(key->public_key()));
    if (!party || (item.signed_by & party_bit(*party)) != 0) continue;
    DAYMARK_TRY(const std::vector<Byte> message,
                authority::sign_decline(item.id, signing.charter.fleet, *key));
    DAYMARK_CHECK(server.post("/proposals/declines", message, "application/cbor"));
  }
  return own & ~item.signed_by;
}

}  // namespace daymark::client
