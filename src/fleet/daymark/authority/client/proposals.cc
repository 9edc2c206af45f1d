#include "daymark/authority/client/proposals.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/key_login_token.h"
#include "daymark/authority/protocol/parsed_order.h"
#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/order/check_order.h"
#include "daymark/order/named.h"
#include "daymark/order/reviewed_signing.h"

namespace daymark::client {

namespace {

using authority::ProposalList;

bool meets_quorum(const order::Charter& charter, order::OrderKind kind, tlog::MemberSet signers) {
  const auto quorum = order::quorum_of(charter, kind);
  return quorum && quorum->met_by(signers);
}

/// Posts `file`, and replaces it with the authority's copy, which has everybody's signatures.
/// Returns the parties that have declined.
Outcome<tlog::MemberSet> post_proposal(const authority::AuthorityClient& server,
                                       order::OrderFile& file, const order::Charter& charter) {
  const Outcome<std::string> body =
      server.post("/proposals", order::print_order_file(file), "application/cbor");
  if (!body && body.error().error.code == errc::authority_not_found) {
    return refuse(errc::authority_refused, server.url(),
                  "the order does not have enough signatures, and this authority is too old to "
                  "keep proposals; upgrade it, or pass an order file to the other parties");
  }
  if (!body) return std::unexpected(body.error());
  DAYMARK_TRY(const ProposalList list,
              about(authority::parse_proposal_list(bytes_of(*body)), server.url()));
  const auto other_order = [&] {
    return refuse(errc::authority_refused, server.url(), "it answered with a different order");
  };
  if (list.proposals.size() != 1) return other_order();
  DAYMARK_TRY(order::OrderFile merged,
              about(order::parse_order_file(list.proposals.front().order_file), server.url()));
  if (merged.payload != file.payload) return other_order();
  file.signatures = std::move(merged.signatures);
  DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "order"));
  return authority::decliners(list.declines, order.hash, charter);
}

/// Returns when the order was logged, or nothing if it takes effect without the log.
Outcome<std::optional<UnixMillis>> submit_signed(const authority::AuthorityClient& server,
                                                 const order::OrderFile& file) {
  DAYMARK_TRY(const std::string body, server.submit(order::print_order_file(file)));
  DAYMARK_TRY(const auto answer, about(parse_json(body), server.url()));
  const Result<std::string> text = required_text_field(answer, "logged_at");
  if (!text) return std::nullopt;
  DAYMARK_TRY(const UnixMillis logged_at, about(from_rfc3339(*text), server.url()));
  return logged_at;
}

/// The parties' clocks may differ by this much, as those of witnesses may (PROTOCOL §2.6).
constexpr Millis start_tolerance = minutes(5);

/// Two releases may list the same GPUs in a different order.
bool is_same_content(order::OrderKind kind, ByteView one, ByteView other) {
  if (kind != order::OrderKind::release) return equal(one, other);
  const auto first = order::parse_scope(one);
  const auto second = order::parse_scope(other);
  const auto first_targets = order::named_targets(kind, one);
  const auto second_targets = order::named_targets(kind, other);
  return first && second && first_targets && second_targets && first->reason == second->reason &&
         std::ranges::is_permutation(*first_targets, *second_targets, {}, &order::Target::chip,
                                     &order::Target::chip);
}

bool is_equal_order(const order::OrderFile& open, const order::OrderFile& draft,
                    const Signing& signing) {
  const auto theirs = order::parse_order(open.payload);
  const auto ours = order::parse_order(draft.payload);
  if (!theirs || !ours || theirs->kind != ours->kind || theirs->until != ours->until) return false;
  const UnixMillis their_start = order::timing_of(*theirs, signing.charter, signing.now).starts;
  const UnixMillis our_start = order::timing_of(*ours, signing.charter, signing.now).starts;
  return std::max(their_start - our_start, our_start - their_start) <= start_tolerance &&
         is_same_content(ours->kind, open.content, draft.content);
}

}  // namespace

tlog::MemberSet parties_of(const Signing& signing) {
  tlog::MemberSet out = 0;
  for (const auto& key : signing.keys) {
    const auto party = signing.charter.party_of(crypto::key_id(key->public_key()));
    if (party) out |= authority::party_bit(*party);
  }
  return out;
}

bool is_quorum(const Signing& signing, order::OrderKind kind) {
  return meets_quorum(signing.charter, kind, parties_of(signing));
}

Outcome<tlog::MemberSet> sign_with_keys(order::OrderFile& file, const Signing& signing,
                                        OrderSource source) {
  DAYMARK_TRY(const order::Lawful lawful, order::check_order(file, signing.charter, signing.now));
  tlog::MemberSet signers = lawful.signers;
  std::vector<crypto::Signer*> keys;
  for (const auto& key : signing.keys) {
    const auto party = signing.charter.party_of(crypto::key_id(key->public_key()));
    if (!party || (signers & authority::party_bit(*party)) != 0) continue;
    keys.push_back(key.get());
    signers |= authority::party_bit(*party);
  }
  const auto review = [&](const order::OrderFile& one) { return signing.review(one, source); };
  DAYMARK_CHECK(order::sign_after_review(file, signing.charter, keys, review));
  return signers;
}

Outcome<ProposalResult> sign_and_propose(const authority::AuthorityClient& server,
                                         order::OrderFile file, const Signing& signing,
                                         OrderSource source) {
  const order::Charter& charter = signing.charter;
  DAYMARK_TRY(tlog::MemberSet signers, sign_with_keys(file, signing, source));
  DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "order"));
  tlog::MemberSet declined = 0;
  if (!meets_quorum(charter, order.kind, signers)) {
    DAYMARK_TRY(declined, post_proposal(server, file, charter));
    DAYMARK_TRY(signers, about(order::verify_signatures(file, charter), server.url()));
  }
  ProposalResult out;
  out.id = order.hash;
  out.kind = order.kind;
  out.signed_by = party_names(charter, signers);
  out.submitted = meets_quorum(charter, order.kind, signers);
  std::optional<UnixMillis> logged_at;
  if (out.submitted) {
    // If the proposal met its quorum, the authority has submitted it and only repeats its answer.
    DAYMARK_TRY(logged_at, submit_signed(server, file));
  } else {
    out.needed = alternatives_text(
        charter, authority::remaining_signers(charter, order.kind, signers, declined));
  }
  out.logged = logged_at.has_value();
  out.timing = order::timing_of(order, charter, logged_at.value_or(signing.now));
  return out;
}

Outcome<order::OrderFile> draft_proposal(const authority::AuthorityClient& server,
                                         OrderRequest request, const Signing& signing) {
  if (!is_quorum(signing, request.kind)) {
    const bool suspends = request.kind == order::OrderKind::suspend && !request.appeal;
    request.expires =
        request.expires.value_or(suspends ? suspension_proposal_lifetime : proposal_lifetime);
    request.fixed_start = true;
  }
  return draft_order(server, request, signing.now, signing.random);
}

Outcome<std::optional<order::OrderFile>> find_equal_proposal(
    const authority::AuthorityClient& server, const order::OrderFile& draft,
    const Signing& signing) {
  DAYMARK_TRY(std::vector<order::OrderFile> open, open_proposals(server, signing.charter));
  for (order::OrderFile& file : open) {
    if (is_equal_order(file, draft, signing)) return std::move(file);
  }
  return std::nullopt;
}

Outcome<ProposalResult> draft_and_propose(const authority::AuthorityClient& server,
                                          OrderRequest request, const Signing& signing) {
  DAYMARK_TRY(const order::OrderFile draft, draft_proposal(server, std::move(request), signing));
  DAYMARK_TRY(const auto open, find_equal_proposal(server, draft, signing));
  return sign_and_propose(server, open.value_or(draft), signing, OrderSource::arguments);
}

Outcome<ProposalList> fetch_proposals(const authority::AuthorityClient& server) {
  const Outcome<std::string> body = server.get("/proposals");
  if (!body && body.error().error.code == errc::authority_not_found) return ProposalList();
  if (!body) return std::unexpected(body.error());
  return about(authority::parse_proposal_list(bytes_of(*body)), server.url());
}

Outcome<std::vector<order::OrderFile>> open_proposals(const authority::AuthorityClient& server,
                                                      const order::Charter& charter) {
  DAYMARK_TRY(const ProposalList list, fetch_proposals(server));
  std::vector<order::OrderFile> out;
  for (const authority::ListedProposal& listed : list.proposals) {
    DAYMARK_TRY(const auto parsed, authority::parse_file(listed.order_file));
    const Result<tlog::MemberSet> signers = order::verify_signatures(parsed->file, charter);
    if (!signers || !listed.overtaken.empty()) continue;
    const tlog::MemberSet declined =
        authority::decliners(list.declines, parsed->order.hash, charter);
    if (!authority::remaining_signers(charter, parsed->order.kind, *signers, declined).empty()) {
      out.push_back(parsed->file);
    }
  }
  return out;
}

Outcome<authority::AuthorityClient> log_in(const authority::AuthorityClient& server,
                                           const order::Charter& charter, crypto::Signer& key,
                                           UnixMillis now) {
  net::HttpAccess access = server.access();
  // Only an operator's or a signer's credential may ask for the licence draft.
  if (!access.bearer.empty() && server.open_draft()) return server;
  DAYMARK_TRY(access.bearer, authority::make_key_login(charter.fleet, now, key));
  return authority::AuthorityClient(server.url(), std::move(access));
}

}  // namespace daymark::client
