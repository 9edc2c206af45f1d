#include "daymark/authority/orders/proposal_store.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/access/key_login.h"
#include "daymark/authority/forecast/log_entries.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"
#include "daymark/order/check_order.h"
#include "daymark/order/errors.h"
#include "daymark/order/timing.h"

namespace daymark::authority {

namespace {

/// Adds the signatures of the parties that have not signed `into`, with their key or their spare.
/// All signatures have been verified.
void add_other_parties(const order::OrderFile& from, order::OrderFile& into,
                       const order::Charter& charter) {
  for (const order::FileSignature& signature : from.signatures) {
    const auto is_same_party = [&](const order::FileSignature& other) {
      return charter.party_of(other.key) == charter.party_of(signature.key);
    };
    if (std::ranges::none_of(into.signatures, is_same_party)) into.signatures.push_back(signature);
  }
}

Outcome<void> check_proposable(const ParsedFile& parsed, const Caller& caller,
                               const order::Charter& charter, UnixMillis now) {
  if (parsed.order.kind == order::OrderKind::enrol) {
    return refuse(errc::order_kind_forbidden, "proposal", "enrol a GPU with `daymark fleet admit`");
  }
  if (!caller_may_read(caller, charter, parsed.order.kind)) {
    return refuse(errc::authority_role_denied, "proposal",
                  "the charter does not disclose this kind of order to this party");
  }
  if (now >= order::timing_of(parsed.order, charter, now).deadline) {
    return refuse(errc::authority_order_late, "proposal");
  }
  DAYMARK_CHECK(order::check_order(parsed.file, charter, now));
  return {};
}

}  // namespace

Outcome<bool> ProposalStore::is_over(const order::Order& order) {
  const DatedCharter* const named = orders_.charters().find(order.charter);
  if (named == nullptr) return true;
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(named->encoded), "charter"));
  const UnixMillis now = clock_.now();
  if (now >= order::timing_of(order, charter, now).deadline) return true;
  DAYMARK_TRY(const std::optional<StoredOrder> submitted, records_.order(order.hash));
  return submitted.has_value();
}

Outcome<std::vector<ProposalStore::Stored>> ProposalStore::load() {
  constexpr std::size_t credential_size_max = 256;
  DAYMARK_TRY(const auto documents, records_.documents(DocumentKind::proposal, {}));
  std::vector<Stored> out;
  for (const Document& document : documents) {
    cbor::Reader reader(document.body);
    Stored stored;
    DAYMARK_CHECK(about(reader.enter_array_of(2), "proposal"));
    DAYMARK_TRY(stored.credential, about(reader.read_text(credential_size_max), "proposal"));
    DAYMARK_TRY(const ByteView file,
                about(reader.read_bytes(1, order::order_file_size_max), "proposal"));
    DAYMARK_TRY(stored.parsed, parse_file(file));
    DAYMARK_TRY(const bool over, is_over(stored.parsed->order));
    if (over) {
      DAYMARK_CHECK(records_.remove_document(document));
    } else {
      out.push_back(std::move(stored));
    }
  }
  std::ranges::stable_sort(out, {}, [](const Stored& one) { return one.parsed->order.issued; });
  return out;
}

Outcome<void> ProposalStore::put(const Stored& proposal) {
  const Digest& id = proposal.parsed->order.hash;
  std::vector<Byte> body = cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    writer.put_text(proposal.credential);
    writer.put_bytes(order::print_order_file(proposal.parsed->file));
  });
  return records_.put_document(
      {DocumentKind::proposal, {}, {id.begin(), id.end()}, std::move(body), clock_.now()});
}

Outcome<void> ProposalStore::remove(const Digest& id) {
  return records_.remove_document({DocumentKind::proposal, {}, {id.begin(), id.end()}, {}, {}});
}

Outcome<std::string> ProposalStore::overtaken(const ParsedFile& parsed,
                                              const order::Charter& charter) {
  if (parsed.order.charter != charter.hash) return "The charter has been amended since.";
  if (parsed.order.is_confirmation()) {
    DAYMARK_TRY(const auto log, forecast::LogEntries::read(records_, orders_));
    DAYMARK_TRY(const std::string reason, forecast::wrong_reference(log, parsed, clock_.now()));
    if (!reason.empty()) return "It cannot take effect: " + reason + ".";
  }
  const Outcome<void> current = orders_.check_not_overtaken(parsed);
  if (current) return std::string();
  const Errc code = current.error().error.code;
  if (code == errc::authority_amendment_waits) return "Another amendment was submitted first.";
  if (code == errc::authority_order_overtaken) return "A later order supersedes it.";
  return std::unexpected(current.error());
}

/// A proposal that is overtaken or blocked by declines stays listed until its place is needed.
Outcome<void> ProposalStore::make_room(const std::vector<Stored>& all, const Caller& caller,
                                       const order::Charter& charter) {
  const auto own = std::ranges::count(all, caller.grant, &Stored::credential);
  const bool is_own_limit = std::cmp_greater_equal(own, proposals_per_credential_max);
  if (!is_own_limit && all.size() < proposals_max) return {};
  DAYMARK_TRY(const ProposalList list, list_without_proposals());
  for (const Stored& stored : all) {
    if (is_own_limit && stored.credential != caller.grant) continue;
    const order::Order& order = stored.parsed->order;
    DAYMARK_TRY(const std::string why, overtaken(*stored.parsed, charter));
    if (!why.empty()) return remove(order.hash);
    DAYMARK_TRY(const tlog::MemberSet signers,
                about(order::verify_signatures(stored.parsed->file, charter), "proposal"));
    const tlog::MemberSet declined = decliners(list.declines, order.hash, charter);
    if (remaining_signers(charter, order.kind, signers, declined).empty()) {
      return remove(order.hash);
    }
  }
  return refuse(errc::authority_proposals_full, "proposal",
                is_own_limit ? fmt::format("limit {} per credential", proposals_per_credential_max)
                             : fmt::format("limit {}", proposals_max));
}

Outcome<ProposalList> ProposalStore::list_without_proposals() {
  ProposalList out;
  DAYMARK_TRY(auto declines, records_.documents(DocumentKind::decline, {}));
  for (Document& decline : declines)
    out.declines.push_back(std::move(decline.body));
  const DatedCharter* const next = orders_.charters().waiting(clock_.now());
  if (next != nullptr) out.amendment_at = next->from;
  return out;
}

Outcome<ProposalList> ProposalStore::take(ByteView order_file, const Caller& caller) {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  Stored next{nullptr, caller.grant};
  DAYMARK_TRY(next.parsed, parse_file(order_file));
  DAYMARK_CHECK(check_proposable(*next.parsed, caller, charter, clock_.now()));
  const Digest id = next.parsed->order.hash;
  DAYMARK_TRY(ProposalList out, list_without_proposals());
  DAYMARK_TRY(const std::optional<StoredOrder> submitted, records_.order(id));
  if (submitted) {
    out.proposals.push_back({submitted->file, {}});
    return out;
  }
  DAYMARK_CHECK(orders_.check_not_overtaken(*next.parsed));
  DAYMARK_TRY(std::vector<Stored> all, load());
  const auto known =
      std::ranges::find(all, id, [](const Stored& one) { return one.parsed->order.hash; });
  if (known != all.end()) {
    add_other_parties(next.parsed->file, known->parsed->file, charter);
    next = std::move(*known);
  }
  out.proposals.push_back({order::print_order_file(next.parsed->file), {}});
  const Outcome<Acceptance> accepted = orders_.submit(out.proposals.front().order_file);
  if (!accepted && accepted.error().error.code != errc::order_quorum) {
    return std::unexpected(accepted.error());
  }
  if (!accepted && known == all.end()) DAYMARK_CHECK(make_room(all, caller, charter));
  DAYMARK_CHECK(accepted ? remove(id) : put(next));
  return out;
}

Outcome<ProposalList> ProposalStore::list(const Caller& caller) {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(const std::vector<Stored> all, load());
  DAYMARK_TRY(ProposalList out, list_without_proposals());
  for (const Stored& stored : all) {
    if (!caller_may_read(caller, charter, stored.parsed->order.kind)) continue;
    DAYMARK_TRY(std::string why, overtaken(*stored.parsed, charter));
    out.proposals.push_back({order::print_order_file(stored.parsed->file), std::move(why)});
  }
  return out;
}

Outcome<Decline> ProposalStore::decline(ByteView message, std::vector<Digest> other_items) {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(const Decline out, about(open_decline(message, charter), "decline"));
  std::vector<Digest> items = std::move(other_items);
  DAYMARK_TRY(const std::vector<Stored> all, load());
  for (const Stored& stored : all)
    items.push_back(stored.parsed->order.hash);
  std::ranges::sort(items);
  if (!std::ranges::binary_search(items, out.item)) {
    return refuse(errc::authority_not_found, to_hex(out.item));
  }
  DAYMARK_TRY(const auto earlier, records_.documents(DocumentKind::decline, {}));
  for (const Document& document : earlier) {
    Digest item{};
    std::ranges::copy(ByteView(document.subject).first(item.size()), item.begin());
    if (!std::ranges::binary_search(items, item)) DAYMARK_CHECK(records_.remove_document(document));
  }
  std::vector<Byte> subject(out.item.begin(), out.item.end());
  std::ranges::copy(bytes_of(charter.parties.at(out.party).name), std::back_inserter(subject));
  DAYMARK_CHECK(records_.put_document({DocumentKind::decline,
                                       {},
                                       std::move(subject),
                                       {message.begin(), message.end()},
                                       clock_.now()}));
  return out;
}

}  // namespace daymark::authority
