#include "daymark/authority/sync/news.h"

#include <algorithm>

#include "daymark/authority/metering/summaries.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/authority/sync/chip_hosts.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/cbor/items.h"
#include "daymark/usage/billing/collection.h"

namespace daymark::authority::sync {

namespace {

/// The GPUs of a host are usually in neighbouring slots. PostgreSQL stores pages of this size.
constexpr std::uint64_t cached_page_leaves = 64;
/// About 130 MB.
constexpr std::size_t cached_pages_max = 2048;
constexpr std::size_t cached_orders_max = 32'768;

template <class Cache>
void make_room_in(Cache& cache, std::size_t most) {
  if (cache.size() >= most) cache.erase(cache.begin());
}

}  // namespace

Outcome<bool> NewsReader::refresh() {
  Records& records = authority_.records();
  const UnixMillis now = authority_.clock().now();
  DAYMARK_CHECK(authority_.orders().refresh_denials());
  FleetState state;
  state.orders = authority_.orders().revision();
  state.charter = authority_.orders().charters().in_force(now).hash;
  DAYMARK_TRY(state.appeals, records.appeal_count());
  DAYMARK_TRY(state.chips, records.chip_count());
  DAYMARK_TRY(const auto batches, records.batches({.limit = 1}));
  DAYMARK_TRY(const auto helpers, authority_.admissions().helpers());
  DAYMARK_TRY(const std::vector<Byte> collection, metering::stored_collection(records));
  state.collection = billing::parse_collection(collection).value_or(billing::Collection{}).issued;
  now_ = now;
  batch_ = batches.empty() ? IssuedBatch{} : batches.front();
  helpers_ = cbor::print_byte_strings(helpers);
  state.batch = batch_.order;
  state.helpers = tag_of(helpers_);
  if (state.orders != state_.orders || state.batch != state_.batch) orders_.clear();
  if (state.appeals != state_.appeals) appeals_.clear();
  if (state.batch != state_.batch) pages_.clear();
  return std::exchange(state_, state) != state;
}

net::HttpResponse NewsReader::response_to(const Exchange& exchange) const {
  net::HttpResponse out = cbor_response(print_response(exchange.response));
  if (collection() != UnixMillis{})
    out.headers.push_back({std::string(collection_header), std::to_string(collection().value)});
  return out;
}

Outcome<void> NewsReader::read(std::span<Exchange* const> exchanges) {
  std::vector<std::pair<Exchange*, const Subscription*>> open;
  std::set<ChipId> asked;
  std::set<ChipId> unknown;
  for (Exchange* const exchange : exchanges) {
    if (exchange->request.helpers != state_.helpers) exchange->response.helpers = helpers_;
    DAYMARK_CHECK(add_appeals(*exchange));
    for (const Subscription& wanted : exchange->request.subscriptions) {
      DAYMARK_TRY(const bool has_all, is_up_to_date(exchange->caller, wanted));
      if (has_all) continue;
      open.emplace_back(exchange, &wanted);
      asked.insert(wanted.chip);
      if (!chips_.contains(wanted.chip)) unknown.insert(wanted.chip);
    }
  }
  DAYMARK_TRY(const auto found, authority_.records().chips_among(listed(unknown)));
  for (const HeldChip& held : found)
    chips_[held.chip.chip].slot = held.chip.slot;
  DAYMARK_TRY(const auto hosts, hosts_of(authority_.records(), asked));
  for (const auto& [exchange, wanted] : open)
    DAYMARK_CHECK(add_chip_news(*exchange, *wanted, hosts.at(wanted->chip)));
  return {};
}

bool NewsReader::wants_leaf(const Subscription& wanted) const {
  return wanted.request != Digest{} && wanted.batch != batch_.place.number;
}

Outcome<bool> NewsReader::is_up_to_date(const Caller& caller, const Subscription& wanted) {
  const auto known = chips_.find(wanted.chip);
  if (known == chips_.end() || !speaks_for(caller, wanted.chip, known->second.host)) return false;
  if (wants_leaf(wanted)) return false;
  DAYMARK_TRY(const Tag tag,
              tag_of_orders(authority_.orders().due_for({wanted.chip, wanted.charter}, now_)));
  return tag == wanted.orders;
}

Outcome<void> NewsReader::add_chip_news(Exchange& exchange, const Subscription& wanted,
                                        const std::string& host) {
  const auto known = chips_.find(wanted.chip);
  if (known != chips_.end()) known->second.host = host;
  const bool is_own = speaks_for(exchange.caller, wanted.chip, host);
  if (is_own && known != chips_.end()) {
    DAYMARK_CHECK(add_orders(exchange, wanted));
    return wants_leaf(wanted) ? add_leaf(exchange, wanted, known->second.slot) : Outcome<void>{};
  }
  // A GPU that waits to be enrolled has to apply again under a new charter.
  const Tag tag = tag_of(is_own ? ByteView(state_.charter) : ByteView());
  const Errc error = is_own ? errc::authority_chip_unknown : errc::authority_chip_denied;
  if (tag != wanted.orders) exchange.response.order_news.push_back({wanted.chip, tag, error});
  return {};
}

Outcome<void> NewsReader::add_orders(Exchange& exchange, const Subscription& wanted) {
  const std::vector<Digest> due = authority_.orders().due_for({wanted.chip, wanted.charter}, now_);
  OrderNews news{wanted.chip};
  DAYMARK_TRY(news.tag, tag_of_orders(due));
  if (news.tag == wanted.orders) return {};
  for (const Digest& hash : due) {
    DAYMARK_TRY(news.orders.emplace_back(), include_order(exchange, hash));
  }
  exchange.response.order_news.push_back(std::move(news));
  return {};
}

/// A denial with a finding is sent for any request, because it states the deadline for an appeal.
Outcome<void> NewsReader::add_leaf(Exchange& exchange, const Subscription& wanted,
                                   std::uint64_t slot) {
  LeafNews& news =
      exchange.response.leaf_news.emplace_back(LeafNews{wanted.chip, batch_.place.number});
  Outcome<std::optional<LeafRecord>> found = newest_leaf(wanted.chip, slot);
  if (!found) {
    // A batch that is lost must not keep orders from arriving.
    news.error = found.error().error.code;
    const bool is_lost =
        news.error == errc::authority_leaves_damaged || news.error == errc::authority_not_found;
    return is_lost ? Outcome<void>{} : std::unexpected(found.error());
  }
  if (!found->has_value()) return {};
  LeafRecord& record = **found;
  DAYMARK_CHECK(about(order::parse_leaf_into(record.leaf, *leaf_), "leaf"));
  const bool cites_finding = leaf_->kind == order::LeafKind::denial && leaf_->finding != Digest{};
  if (leaf_->request != wanted.request && !cites_finding) return {};
  DAYMARK_TRY(const std::size_t order, include_order(exchange, record.batch));
  news.leaf = {order, std::move(record.leaf), record.index, std::move(record.path)};
  return {};
}

Outcome<std::optional<LeafRecord>> NewsReader::newest_leaf(const ChipId& chip, std::uint64_t slot) {
  const BatchPlace& place = batch_.place;
  if (slot >= place.slots) return std::nullopt;
  if (place.leaves != place.slots) return authority_.leaves().newest({chip, {}, slot, {}, {}});
  const std::uint64_t first = slot - slot % cached_page_leaves;
  auto page = pages_.find(first);
  if (page == pages_.end()) {
    DAYMARK_TRY(auto leaves,
                authority_.archive().proven_page(place.root, {first, cached_page_leaves}));
    make_room_in(pages_, cached_pages_max);
    page = pages_.emplace(first, std::move(leaves)).first;
  }
  if (slot - first >= page->second.size())
    return refuse(errc::authority_leaves_damaged, to_hex(place.root));
  const ArchivedLeaf& leaf = page->second[slot - first];
  return LeafRecord{chip, batch_.order, leaf.leaf, leaf.index, leaf.path};
}

Outcome<void> NewsReader::add_appeals(Exchange& exchange) {
  // One host must not hold up the others with queries. Its next request continues the list.
  int queries_left = 16;
  for (const Digest& suspension : exchange.request.suspensions) {
    auto known = appeals_.find(suspension);
    if (known == appeals_.end()) {
      if (queries_left-- <= 0) continue;
      DAYMARK_TRY(auto stored, authority_.records().appeals(suspension));
      make_room_in(appeals_, cached_orders_max);
      known = appeals_.emplace(suspension, std::move(stored)).first;
    }
    for (const StoredAppeal& appeal : known->second)
      exchange.response.appeals.push_back({suspension, {appeal.envelope, appeal.proof}});
  }
  return {};
}

Outcome<std::size_t> NewsReader::include_order(Exchange& exchange, const Digest& hash) {
  const auto [place, is_new] =
      exchange.order_indexes.emplace(hash, exchange.response.orders.size());
  if (is_new) {
    DAYMARK_TRY(const KnownOrder* const known, known_order(hash));
    exchange.response.orders.push_back(known->parts);
  }
  return place->second;
}

/// The result is valid until the next call.
Outcome<const NewsReader::KnownOrder*> NewsReader::known_order(const Digest& hash) {
  if (const auto known = orders_.find(hash); known != orders_.end()) return &known->second;
  DAYMARK_TRY(const auto entry, authority_.orders().handed_entry(hash));
  if (!entry) return refuse(errc::internal, to_hex(hash), "the order is no longer in the store");
  const HandedOrder& handed = *entry;
  // An order that was sent without its proof is news again once it has one.
  const Tag tag = tag_of(bytes_of(to_hex(hash) + handed.proof));
  make_room_in(orders_, cached_orders_max);
  return &(orders_[hash] = {{handed.envelope, handed.proof, handed.salt, handed.content}, tag});
}

/// It depends only on the orders, so all replicas give the same tag.
Outcome<Tag> NewsReader::tag_of_orders(std::span<const Digest> hashes) {
  Tag out{1};
  for (const Digest& hash : hashes) {
    DAYMARK_TRY(const KnownOrder* const known, known_order(hash));
    std::ranges::transform(out, known->tag, out.begin(), std::bit_xor<Byte>());
  }
  return out;
}

}  // namespace daymark::authority::sync
