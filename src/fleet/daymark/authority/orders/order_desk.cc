#include "daymark/authority/orders/order_desk.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <ranges>

#include "daymark/authority/orders/carried_restrictions.h"
#include "daymark/authority/orders/logged_order.h"
#include "daymark/authority/orders/order_streams.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/error_table.h"
#include "daymark/cbor/reader.h"
#include "daymark/governor/errors.h"
#include "daymark/order/errors.h"
#include "daymark/order/proven.h"
#include "daymark/tlog/errors.h"

namespace daymark::authority {

namespace {

/// What no later pass can mend: the order breaks a rule of its own, or its time is over.
bool is_hopeless(Errc code) {
  constexpr auto first_rule = static_cast<unsigned>(errc::order_malformed);
  const auto number = static_cast<unsigned>(code);
  const bool unlawful = number >= first_rule && number < first_rule + 100;
  return unlawful || code == errc::authority_order_late || code == errc::gov_charter_left;
}

/// Whether an order is kept in the index: it restricts or frees, and is no charter.
bool is_indexed(order::OrderKind kind) {
  return kind != order::OrderKind::enrol && kind != order::OrderKind::license &&
         kind != order::OrderKind::amend;
}

}  // namespace

/// An order of one stream and where it stands among those of both.
struct OrderDesk::Placed {
  StoredOrder order;
  LogPlace at;
  StreamPlace place;
};

OrderDesk::OrderDesk(Records& records, LeafArchive& archive, Publisher& publisher, Clock& clock,
                     std::vector<Byte> charter)
    : records_(records),
      archive_(archive),
      publisher_(publisher),
      clock_(clock),
      charters_(std::move(charter)) {}

Outcome<void> OrderDesk::load() {
  if (publisher_.has_log()) DAYMARK_CHECK(publisher_.check_cosigned_head());
  DAYMARK_TRY(const std::vector<StoredOrder> all, records_.binding_orders());
  for (const StoredOrder& stored : all)
    DAYMARK_CHECK(recall(stored));
  return refresh_denials();
}

Outcome<void> OrderDesk::load_since(std::int64_t changes) {
  DAYMARK_TRY(const std::vector<StoredOrder> changed, records_.binding_orders_since(changes));
  for (const StoredOrder& stored : changed)
    DAYMARK_CHECK(recall(stored));
  return {};
}

/// An earlier version may have accepted what no chip takes: that counts for nothing.
Outcome<void> OrderDesk::recall(const StoredOrder& stored) {
  if (!stored.publication && !order::is_relief(stored.kind)) return {};
  const Outcome<std::unique_ptr<ParsedFile>> parsed = parse_file(stored.file);
  if (!parsed && stored.kind == order::OrderKind::amend) return std::unexpected(parsed.error());
  if (!parsed) return {};
  const Result<order::Charter> charter = charter_of((*parsed)->order);
  if (!charter) return {};
  const std::optional<Publication>& publication = stored.publication;
  const UnixMillis logged_at = publication ? publication->logged_at : (*parsed)->order.issued;
  const Outcome<order::Lawful> lawful = judge(**parsed, *charter, logged_at);
  if (!lawful || (!publication && !charter->binds_unlogged(stored.kind))) return {};
  const LogPlace logged = publication ? LogPlace{logged_at, publication->index} : unlogged;
  remember(**parsed, {logged, lawful->binds_at});
  return {};
}

const std::vector<Byte>& OrderDesk::charter_bytes() const {
  return charters_.in_force(clock_.now()).encoded;
}

Outcome<Acceptance> OrderDesk::submit(ByteView file) {
  DAYMARK_TRY(std::shared_ptr<const ParsedFile> parsed, parse_file(file));
  DAYMARK_TRY(auto stored, records_.order(parsed->order.hash));
  if (stored && stored->publication) return accepted(*parsed, stored->publication);
  if (!stored) {
    DAYMARK_TRY(stored, accept(*parsed));
  } else {
    // The signatures that came first are the log's.
    DAYMARK_TRY(parsed, parse_file(stored->file));
  }
  Outcome<Publication> publication = publish(parsed);
  if (publication) return accepted(*parsed, *std::move(publication));
  // PROTOCOL §2.7: a relief binds by its quorum and is logged afterwards.
  const Result<order::Charter> charter = charter_of(parsed->order);
  const bool binds = charter && charter->binds_unlogged(stored->kind) &&
                     !is_hopeless(publication.error().error.code);
  if (!binds) return std::unexpected(publication.error());
  remember(*parsed, {unlogged, parsed->order.issued});
  DAYMARK_CHECK(take_effect(*parsed));
  DAYMARK_CHECK(settle_streams(*parsed, parsed->order.issued));
  return accepted(*parsed, {});
}

Outcome<StoredOrder> OrderDesk::accept(const ParsedFile& parsed) {
  DAYMARK_TRY(const order::Charter in_force, about(charter(), "charter"));
  DAYMARK_CHECK(check(parsed, in_force));
  if (parsed.order.kind == order::OrderKind::enrol) {
    DAYMARK_TRY(const auto carried, CarriedRestrictions::read(records_, *this, clock_.now()));
    DAYMARK_CHECK(carried.check(parsed.file.content));
  }
  StoredOrder out{
      parsed.order.hash, parsed.order.kind, order::print_order_file(parsed.file), {}, clock_.now()};
  DAYMARK_CHECK(store(out, parsed, in_force));
  return out;
}

Outcome<Acceptance> OrderDesk::accepted(const ParsedFile& parsed,
                                        std::optional<Publication> publication) {
  const order::Order& order = parsed.order;
  Acceptance out{order.hash, order.kind, std::move(publication)};
  out.is_restoration = order.is_restoration();
  DAYMARK_TRY(const auto places, about(stated_places(order, parsed.file.content), "order"));
  DAYMARK_TRY(out.follows, is_in_streams(records_, order.hash, places));
  return out;
}

Outcome<void> OrderDesk::check(const ParsedFile& parsed, const order::Charter& charter) {
  const order::Order& order = parsed.order;
  const UnixMillis now = clock_.now();
  if (order.kind == order::OrderKind::amend) DAYMARK_CHECK(check_only_amendment());
  const Outcome<order::Lawful> lawful = judge(parsed, charter, now);
  if (!lawful && lawful.error().error.code == errc::order_expired) {
    return refuse(errc::authority_order_late, "order");
  }
  if (!lawful) return std::unexpected(lawful.error());
  DAYMARK_CHECK(check_next_charter(parsed));
  // A chip that joins after the sunset would be released at once, for good.
  const bool lost = order.kind == order::OrderKind::enrol && charter.silence.sunset <= now;
  if (lost) return refuse(errc::charter_sunset, "charter", to_rfc3339(charter.silence.sunset));
  return check_latest(parsed);
}

Outcome<void> OrderDesk::check_not_overtaken(const ParsedFile& parsed) {
  if (parsed.order.kind == order::OrderKind::amend) DAYMARK_CHECK(check_only_amendment());
  if (parsed.order.kind != order::OrderKind::license) return check_latest(parsed);
  DAYMARK_TRY(const std::uint64_t last, records_.last_batch_number());
  if (parsed.order.seq > last) return {};
  return refuse(errc::authority_order_overtaken, "order", "another batch has been issued since");
}

Outcome<void> OrderDesk::check_latest(const ParsedFile& parsed) const {
  order::Order order = parsed.order;
  order.charter = lineage_of(charters_, order.charter);
  DAYMARK_TRY(const auto places, about(stated_places(order, parsed.file.content), "order"));
  {
    const MutexLock lock(index_mutex_);
    if (!index_.is_overtaken(order, named_chips(places))) return {};
  }
  return refuse(errc::authority_order_overtaken, "order",
                "issue it after " + to_rfc3339(latest_issued()));
}

/// PROTOCOL §2.2: of two amendments of one charter the first logged counts, so a second one would
/// be signed in vain.
Outcome<void> OrderDesk::check_only_amendment() {
  const UnixMillis now = clock_.now();
  if (const DatedCharter* const waiting = charters_.waiting(now)) {
    return refuse(errc::authority_amendment_waits, "order",
                  "the amendment takes effect at " + to_rfc3339(waiting->from));
  }
  DAYMARK_TRY(const order::Charter in_force, about(charter(), "charter"));
  DAYMARK_TRY(const std::vector<StoredOrder> pending, records_.pending_orders());
  for (const StoredOrder& stored : pending) {
    if (stored.kind != order::OrderKind::amend) continue;
    const Outcome<std::unique_ptr<ParsedFile>> parsed = parse_file(stored.file);
    if (parsed && judge(**parsed, in_force, now)) {
      return refuse(errc::authority_amendment_waits, "order", "the amendment is not published yet");
    }
  }
  return {};
}

Outcome<void> OrderDesk::store(const StoredOrder& stored, const ParsedFile& parsed,
                               const order::Charter& charter) {
  const order::Order& order = parsed.order;
  if (order.kind != order::OrderKind::license) return records_.add_order(stored, {});
  DAYMARK_TRY(const auto facts, archive_.find(order.batch_root));
  DAYMARK_TRY(const std::uint64_t last, records_.last_batch_number());
  // A draft has the number behind the last one: a higher one would leave none for the next.
  const bool drafted_here =
      facts && facts->leaves == order.count && order.seq > 0 && order.seq <= last + 1;
  if (!drafted_here) return refuse(errc::authority_batch_unknown, "order");
  DAYMARK_CHECK(check_leaves(archive_, order.batch_root, charter, clock_.now()));
  return records_.add_licence(stored, {order.batch_root, order.seq, facts->leaves, facts->slots});
}

/// An order names its charter. While it waited for witnesses another one may have taken its place.
Result<order::Charter> OrderDesk::charter_of(const order::Order& order) const {
  const DatedCharter* const named = charters_.find(order.charter);
  return named == nullptr ? fail(errc::order_charter, field::charter)
                          : order::parse_charter(named->encoded);
}

Outcome<Publication> OrderDesk::publish(std::shared_ptr<const ParsedFile> parsed) {
  DAYMARK_TRY(Entered entered, enter(std::move(parsed)));
  return publish_entered(
      entered, [this](const DatedCharter& charter) { return newest_checkpoint(charter); });
}

Outcome<std::string> OrderDesk::newest_checkpoint(const DatedCharter& charter) {
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(charter.encoded), "charter"));
  return publisher_.cosigned_checkpoint(parsed);
}

Outcome<OrderDesk::Entered> OrderDesk::prepare_entry(
    std::shared_ptr<const ParsedFile> parsed) const {
  Entered out;
  out.parsed = std::move(parsed);
  out.charter = charters_.find(out.parsed->order.charter);
  if (out.charter == nullptr) return refuse(errc::order_charter, "order");
  const order::OrderFile& file = out.parsed->file;
  out.order = {.envelope = {}, .proof = {}, .salt = file.salt, .content = file.content};
  DAYMARK_TRY(out.order.envelope, about(order::envelope_of(file), "order"));
  return out;
}

Outcome<OrderDesk::Entered> OrderDesk::enter(std::shared_ptr<const ParsedFile> parsed) {
  DAYMARK_TRY(Entered out, prepare_entry(std::move(parsed)));
  DAYMARK_TRY(out.index, publisher_.append_once(out.order.envelope));
  return out;
}

Outcome<Publication> OrderDesk::publish_entered(Entered& entered, const Checkpoints& checkpoints) {
  // The first witnessed proof counts (PROTOCOL §2.6), also where a crash came before it was kept.
  DAYMARK_TRY(const std::string kept, publisher_.cosigned_head());
  Outcome<Publication> publication = prove(entered, kept);
  if (!publication) {
    DAYMARK_CHECK(check_in_time(entered));
    DAYMARK_TRY(const std::string checkpoint, checkpoints(*entered.charter));
    publication = prove(entered, checkpoint);
  }
  if (!publication) return publication;
  DAYMARK_CHECK(record_publication(*entered.parsed, *publication));
  return publication;
}

/// Effects are idempotent, so a crash before the publication only repeats them. The index comes
/// last, because other threads hand out whatever it lists.
Outcome<void> OrderDesk::record_publication(const ParsedFile& parsed,
                                            const Publication& publication) {
  DAYMARK_CHECK(take_effect(parsed));
  DAYMARK_CHECK(settle_streams(parsed, publication.logged_at));
  DAYMARK_CHECK(records_.publish_order(parsed.order.hash, publication));
  remember(parsed, {{publication.logged_at, publication.index}, publication.binds_at});
  return {};
}

/// Witnesses are not asked for what no chip would take. What binds unlogged is never late.
Outcome<void> OrderDesk::check_in_time(const Entered& entered) const {
  const order::Order& order = entered.parsed->order;
  DAYMARK_TRY(const order::Charter charter, about(charter_of(order), "charter"));
  if (charter.binds_unlogged(order.kind)) return {};
  const UnixMillis now = clock_.now();
  if (now >= order.expires) return refuse(errc::authority_order_late, "order");
  const bool left = term_at(charters_, order.charter, now) == Term::left;
  return left ? refuse(errc::gov_charter_left, "order") : Outcome<void>{};
}

Outcome<Publication> OrderDesk::prove(Entered& entered, const std::string& checkpoint) const {
  const order::Order& parsed = entered.parsed->order;
  DAYMARK_TRY(const order::Charter charter, about(charter_of(parsed), "charter"));
  Publication out{.index = entered.index, .proof = {}, .logged_at = {}, .binds_at = {}};
  DAYMARK_TRY(out.proof, publisher_.prove(out.index, checkpoint));
  const HandedOrder& handed = entered.order;
  const auto scratch = std::make_unique<order::ProofScratch>();
  const auto proven = order::prove_any({handed.envelope, out.proof, handed.salt, handed.content},
                                       charter, *scratch);
  if (!proven) {
    const Errc code = proven.error().code;
    const bool too_few = code == errc::proof_quorum || code == errc::proof_mirrors;
    const std::optional<Failure>& ahead = publisher_.ahead();
    if (too_few && ahead) return std::unexpected(*ahead);
    return std::unexpected(Failure(proven.error(), "order"));
  }
  out.logged_at = proven->logged_at();
  out.binds_at = proven->binds_at();
  if (charter.binds_unlogged(parsed.kind)) return out;
  switch (term_at(charters_, parsed.charter, out.logged_at)) {
    case Term::held: return out;
    case Term::ahead: return refuse(errc::gov_charter_waiting, "order");
    case Term::left: break;
  }
  return refuse(errc::gov_charter_left, "order");
}

Outcome<PendingReport> OrderDesk::publish_pending() {
  DAYMARK_TRY(const std::vector<StoredOrder> pending, records_.pending_orders());
  std::vector<Outcome<Entered>> entered;
  entered.reserve(pending.size());
  for (const StoredOrder& stored : pending) {
    Outcome<std::unique_ptr<ParsedFile>> parsed = parse_file(stored.file);
    entered.push_back(parsed ? enter(*std::move(parsed)) : std::unexpected(parsed.error()));
  }
  std::map<Digest, Outcome<std::string>> asked;
  const Checkpoints once = [&](const DatedCharter& charter) {
    const auto known = asked.find(charter.hash);
    if (known != asked.end()) return known->second;
    return asked.emplace(charter.hash, newest_checkpoint(charter)).first->second;
  };
  PendingReport out;
  for (std::size_t i = 0; i < pending.size(); ++i) {
    const Outcome<Publication> done =
        entered[i] ? publish_entered(*entered[i], once) : std::unexpected(entered[i].error());
    if (done) {
      ++out.published;
      continue;
    }
    const bool hopeless = is_hopeless(done.error().error.code);
    if (hopeless) DAYMARK_CHECK(give_up(pending[i]));
    out.unpublished.push_back({pending[i].hash, done.error(), hopeless});
  }
  return out;
}

/// An earlier version gave places to orders that were not public yet: what follows one that never
/// will be would reach no chip with a first-edition image.
Outcome<void> OrderDesk::give_up(const StoredOrder& stored) {
  const Outcome<std::unique_ptr<ParsedFile>> parsed = parse_file(stored.file);
  if (!parsed) return {};
  const auto places = stated_places((*parsed)->order, (*parsed)->file.content);
  return places ? leave_streams(records_, stored.hash, *places) : Outcome<void>{};
}

Outcome<void> OrderDesk::settle_streams(const ParsedFile& parsed, UnixMillis logged_at) {
  const order::Order& order = parsed.order;
  DAYMARK_TRY(const order::Charter charter, about(charter_of(order), "charter"));
  DAYMARK_TRY(const auto places, about(stated_places(order, parsed.file.content), "order"));
  return fits_first_image(order, charter.bounds, logged_at)
             ? enter_streams(records_, order.hash, places)
             : leave_streams(records_, order.hash, places);
}

Outcome<void> OrderDesk::adopt(const governor::OrderParts& logged) {
  DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, reopen(logged));
  const order::Order& order = parsed->order;
  if (order.kind == order::OrderKind::license)
    return refuse(errc::authority_batch_unknown, "order");
  DAYMARK_TRY(const auto known, records_.order(order.hash));
  if (known && known->publication) return {};
  DAYMARK_TRY(const order::Charter charter, about(charter_of(order), "order"));
  DAYMARK_TRY(const Publication publication, check_logged(logged, charter));
  if (!known) {
    DAYMARK_CHECK(records_.add_order(
        {order.hash, order.kind, order::print_order_file(parsed->file), {}, clock_.now()}, {}));
  }
  return record_publication(*parsed, publication);
}

Outcome<ChipRecord> OrderDesk::take_in(const governor::OrderParts& transfer,
                                       const order::Charter& former) {
  DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, reopen(transfer));
  if (parsed->order.kind != order::OrderKind::transfer) {
    return refuse(errc::order_kind_forbidden, "order", "it is not a transfer order");
  }
  DAYMARK_CHECK(check_logged(transfer, former));
  DAYMARK_TRY(const order::TransferContent content,
              about(order::parse_transfer(parsed->file.content), "order"));
  if (charters_.find(crypto::sha256(content.charter)) == nullptr) {
    return refuse(errc::order_charter, "order", "it transfers to another fleet");
  }
  DAYMARK_TRY(const crypto::PublicKey key, about(transferred_chip(content), "consent"));
  return join({.chip = crypto::chip_id(key), .key = key, .slot = 0, .model = {}, .serial = {}});
}

Outcome<HandedOrder> OrderDesk::handed(const StoredOrder& stored) const {
  DAYMARK_TRY(const order::OrderFile file, about(order::parse_order_file(stored.file), "order"));
  HandedOrder out{.envelope = {}, .proof = {}, .salt = file.salt, .content = file.content};
  DAYMARK_TRY(out.envelope, about(order::envelope_of(file), "order"));
  if (!stored.publication) return out;
  const bool relief = order::is_relief(stored.kind);
  const bool late = relief && outlived_charter(file, stored.publication->logged_at);
  if (!late) out.proof = stored.publication->proof;
  return out;
}

/// A relief that was logged after its charter was left binds by its quorum alone: by the logged
/// time a chip would take it for late.
bool OrderDesk::outlived_charter(const order::OrderFile& file, UnixMillis logged_at) const {
  const Result<order::Order> parsed = order::parse_order(file.payload);
  const bool known = parsed && charters_.find(parsed->charter) != nullptr;
  return known && term_at(charters_, parsed->charter, logged_at) == Term::left;
}

std::vector<Digest> OrderDesk::due_for(const Holding& chip, UnixMillis now) const {
  const std::vector<LoggedRestriction> denials = denials_.of(chip.chip);
  const MutexLock lock(index_mutex_);
  return due_entries(charters_, index_, denials, chip, now);
}

std::uint64_t OrderDesk::revision() const {
  const std::uint64_t findings = denials_.revision();
  const MutexLock lock(index_mutex_);
  return revision_ + findings;
}

Outcome<std::vector<HandedOrder>> OrderDesk::orders_for(const Holding& chip) {
  DAYMARK_CHECK(refresh_denials());
  std::vector<HandedOrder> out;
  for (const Digest& hash : due_for(chip, clock_.now())) {
    DAYMARK_TRY(auto entry, handed_entry(hash));
    if (entry) out.push_back(*std::move(entry));
  }
  return out;
}

Outcome<std::vector<HandedOrder>> OrderDesk::feed(const ChipId& chip, std::uint64_t fleet_seq,
                                                  std::uint64_t own_seq) {
  DAYMARK_TRY(FeedPage all, feed_page({.chip = chip, .fleet_seq = fleet_seq, .own_seq = own_seq}));
  return std::move(all.orders);
}

Outcome<FeedPage> OrderDesk::feed_page(const FeedQuery& query) {
  DAYMARK_TRY(const std::vector<Placed> fleet, open_part({{}, query.fleet_seq}));
  DAYMARK_TRY(const std::vector<Placed> own, open_part({query.chip, query.own_seq}));
  std::vector<Placed> both;
  std::ranges::merge(fleet, own, std::back_inserter(both), {}, &Placed::at, &Placed::at);
  FeedPage out;
  FeedPosition reached{query.fleet_seq, query.own_seq};
  for (const Placed& placed :
       std::views::take(both, static_cast<std::ptrdiff_t>(std::min(query.limit, both.size())))) {
    DAYMARK_TRY(HandedOrder order, handed(placed.order));
    out.orders.push_back(std::move(order));
    (placed.place.chip ? reached.own_seq : reached.fleet_seq) = placed.place.seq;
  }
  if (out.orders.size() < both.size()) out.next = reached;
  return out;
}

/// What a chip can be handed of one stream. What is not public yet binds nobody, but for reliefs.
Outcome<std::vector<OrderDesk::Placed>> OrderDesk::open_part(const StreamPlace& after) {
  DAYMARK_TRY(std::vector<StoredOrder> orders, records_.stream_after(after));
  std::vector<Placed> out;
  StreamPlace place = after;
  for (StoredOrder& stored : orders) {
    ++place.seq;  // streams have no gaps
    if (!stored.publication && !order::is_relief(stored.kind)) continue;
    const std::optional<Publication>& publication = stored.publication;
    const LogPlace at =
        publication ? LogPlace{publication->logged_at, publication->index} : unlogged;
    out.push_back({std::move(stored), at, place});
  }
  // A relief may be logged after what follows it in its stream, and must still come before it.
  LogPlace next = unlogged;
  for (Placed& placed : std::views::reverse(out))
    next = placed.at = std::min(next, placed.at);
  return out;
}

/// What binds from now on, durably. Comes again after a crash before the publication was kept.
Outcome<void> OrderDesk::take_effect(const ParsedFile& parsed) {
  switch (parsed.order.kind) {
    case order::OrderKind::enrol: return enrol(parsed);
    case order::OrderKind::release: return release(parsed.file.content);
    default: return {};
  }
}

void OrderDesk::remember(const ParsedFile& parsed, const Binding& binding) {
  const order::Order& order = parsed.order;
  const auto places = stated_places(order, parsed.file.content);
  history_.add(parsed, binding.logged);
  const MutexLock lock(index_mutex_);
  if (order.kind == order::OrderKind::amend) {
    ++revision_;
    charters_.add({order.hash, order.charter, binding.logged, binding.binds_at},
                  parsed.file.content);
  } else if (places && is_indexed(order.kind)) {
    ++revision_;
    index_.put(lineage_of(charters_, order.charter),
               {order.hash, order.kind, order::place_of(order), order.issued, binding.binds_at,
                binding.logged, order.until, order.charter},
               named_chips(*places));
  }
}

Outcome<void> OrderDesk::release(ByteView content) {
  DAYMARK_TRY(const order::ScopeContent scope, about(order::parse_scope(content), "order"));
  for (const order::Target& target : scope.target_list()) {
    DAYMARK_TRY(auto chip, records_.chip(target.chip));
    if (!chip) continue;
    chip->released = true;
    DAYMARK_CHECK(records_.put_chip(*chip));
  }
  return {};
}

}  // namespace daymark::authority
