#include "daymark/monitor/fleet_view.h"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/crypto/errors.h"
#include "daymark/monitor/errors.h"
#include "daymark/order/appeal.h"
#include "daymark/order/errors.h"
#include "daymark/order/finding.h"
#include "daymark/order/lawful.h"
#include "daymark/order/named.h"
#include "daymark/tlog/errors.h"
#include "daymark/usage/billing/commitment.h"

namespace daymark::monitor {

namespace {

using order::OrderKind;

/// The chips that an opened content names; none for fleet orders and licences.
std::vector<ChipId> named_in(OrderKind kind, ByteView content) {
  std::vector<ChipId> out;
  for (const order::Target& target :
       order::named_targets(kind, content).value_or(std::vector<order::Target>{}))
    out.push_back(target.chip);
  return out;
}

std::string reason_in(OrderKind kind, ByteView content) {
  const bool scoped =
      kind == OrderKind::suspend || kind == OrderKind::resume || kind == OrderKind::release;
  const auto scope = scoped ? order::parse_scope(content) : fail(errc::order_kind);
  return scope ? std::string(scope->reason) : std::string{};
}

/// Where no head is known that has the entry, it counts as logged when it was issued.
LoggedSpan span_of(const SeenEntry& entry, const order::Order& order) {
  const bool open = entry.logged.latest.value == std::numeric_limits<std::int64_t>::max();
  if (!open) return entry.logged;
  return {entry.logged.earliest, std::max(entry.logged.earliest, order.issued)};
}

/// By the one judge of orders; without the rules for a content that stays sealed.
Result<void> judge_order(const order::SignedOrder& read, const order::Charter& charter,
                         const LoggedSpan& logged, const order::OpenedContent* opened) {
  const auto scratch = std::make_unique<order::ProofScratch>();
  order::Disclosed disclosed;
  if (opened != nullptr) disclosed = {opened->salt, opened->content};
  const auto judge_for = [&](const LoggedSpan& span) {
    return order::check_lawful({.order = &read,
                                .charter = &charter,
                                .logged = span,
                                .disclosed = opened == nullptr ? nullptr : &disclosed},
                               scratch->policy, scratch->rest);
  };
  Result<order::Lawful> lawful = judge_for(logged);
  // A monitor that started late knows only a long span, at whose end the new charter may be over.
  if (!lawful && lawful.error().code == errc::charter_sunset) {
    const UnixMillis earliest =
        std::min(std::max(logged.earliest, read.order.issued), logged.latest);
    lawful = judge_for({earliest, earliest});
  }
  return lawful ? ok() : fail(lawful.error());
}

Alarm alarm_about(Errc code, const AlarmOrder& about, std::string detail = {}) {
  Alarm out(code, fmt::format("entry {}", about.entry.value));
  out.detail = std::move(detail);
  out.order = about;
  return out;
}

}  // namespace

Result<FleetView> FleetView::open(std::vector<Byte> charter, Following following) {
  FleetView out(std::make_shared<Facts>());
  out.facts_->following = std::move(following);
  DAYMARK_CHECK(out.hold(std::move(charter)));
  return out;
}

FleetView FleetView::beside(const FleetView& other) {
  return FleetView(other.facts_);
}

/// True where it was not known before.
Result<bool> FleetView::hold(std::vector<Byte> charter) {
  auto held = std::make_unique<HeldCharter>();
  held->bytes = std::move(charter);
  DAYMARK_CHECK(order::parse_charter_into(held->bytes, held->charter));
  const auto is_same = [&](const auto& one) { return one->charter.hash == held->charter.hash; };
  if (std::ranges::any_of(facts_->held, is_same)) return false;
  facts_->held.push_back(std::move(held));
  return true;
}

const order::Charter* FleetView::charter_of(const order::Order& order) const {
  for (const auto& held : facts_->held) {
    if (held->charter.hash == order.charter) return &held->charter;
  }
  return nullptr;
}

/// Of the highest revision; of several the one that came first.
const order::Charter& FleetView::charter() const {
  const auto newest = std::ranges::max_element(
      facts_->held, {}, [](const auto& held) { return held->charter.revision; });
  return (*newest)->charter;
}

std::vector<const order::Charter*> FleetView::charters() const {
  std::vector<const order::Charter*> out;
  for (const auto& held : facts_->held)
    out.push_back(&held->charter);
  std::ranges::stable_sort(out, std::ranges::greater{}, &order::Charter::revision);
  return out;
}

/// No content is fetched for an order that the key should have opened, which is a finding. Nor is
/// it for enrolments and batches, of which there are many and which name nothing that is reported.
Result<order::OpenedContent> FleetView::opened(const order::Order& order) const {
  const Following& following = facts_->following;
  Result<order::OpenedContent> out =
      following.key ? order::open_content(order, *following.key) : fail(errc::seal_not_opened);
  const order::Charter* const charter = charter_of(order);
  const bool is_routine = order.kind == OrderKind::enrol || order.kind == OrderKind::license;
  if (out || !following.disclose || is_routine || charter == nullptr || must_open(order, *charter))
    return out;
  std::optional<order::OpenedContent> disclosed = following.disclose(order);
  return disclosed ? Result<order::OpenedContent>(*std::move(disclosed)) : out;
}

bool FleetView::learn(const SeenEntry& entry) {
  const Result<order::SignedOrder> read = order::parse_signed_order(entry.bytes);
  if (!read) return false;
  const order::Charter* const charter = charter_of(read->order);
  if (charter != nullptr)
    facts_->revision_in_use = std::max(facts_->revision_in_use, charter->revision);
  if (read->order.kind != OrderKind::amend) return false;
  const Result<order::OpenedContent> content = opened(read->order);
  if (charter == nullptr || !content) return false;
  if (!judge_order(*read, *charter, span_of(entry, read->order), &*content)) return false;
  return hold(content->content).value_or(false);
}

/// An appeal takes nothing from anybody, and yet its term runs: the suspension's quorum has to
/// know.
std::vector<Alarm> FleetView::take_appeal(const SeenEntry& entry) const {
  const auto read = order::read_appeal_entry(entry.bytes);
  Alarm out(errc::monitor_appeal, fmt::format("entry {}", entry.index.value));
  Result<order::Appeal> verified = fail(errc::appeal_malformed);
  if (read && read->fleet != charter().fleet) return {};
  for (const auto& held : facts_->held) {
    verified = order::verify_appeal(entry.bytes, held->charter);
    if (verified) break;
  }
  if (!verified) {
    out = Alarm(errc::monitor_entry, fmt::format("entry {}", entry.index.value));
    out.cause = verified.error().code;
    return {out};
  }
  out.detail = fmt::format("order {}: {}", to_hex(verified->order), verified->text);
  return {out};
}

/// PROTOCOL §4.3. It binds nobody; the denial that cites it does.
void FleetView::take_finding(const SeenEntry& entry) {
  const auto envelope = cbor::parse_sign(entry.bytes);
  if (!envelope) return;
  SeenFinding seen{entry.index, {}, {}};
  const auto file = facts_->following.key ? order::open_finding(entry.bytes, *facts_->following.key)
                                          : fail(errc::seal_not_opened);
  if (file) {
    Result<order::VerifiedFinding> verified = fail(errc::finding_malformed);
    for (const auto& held : facts_->held) {
      verified = order::verify_finding(*file, held->charter);
      if (verified) break;
    }
    if (!verified) seen.fault = verified.error().code;
    if (verified) seen.chip = verified->finding().notice.chip;
    if (verified && !verified->finding().decision.denies) seen.fault = errc::finding_dismissed;
  }
  facts_->findings.emplace(crypto::tagged_hash(order::finding_purpose, envelope->payload), seen);
}

std::vector<Alarm> FleetView::take(const SeenEntry& entry) {
  // A commitment to usage restricts nobody.
  if (billing::parse_commitment(entry.bytes)) return {};
  if (order::is_appeal_entry(entry.bytes)) return take_appeal(entry);
  if (order::is_finding_entry(entry.bytes)) {
    take_finding(entry);
    return {};
  }
  const Result<order::SignedOrder> read = order::parse_signed_order(entry.bytes);
  if (!read) {
    Alarm out(errc::monitor_entry, fmt::format("entry {}", entry.index.value));
    out.cause = read.error().code;
    return {out};
  }
  // A log may serve several fleets; what is ordered to another one binds nobody here.
  if (read->order.fleet != charter().fleet) return {};
  return judge(entry, *read);
}

std::vector<Alarm> FleetView::judge(const SeenEntry& entry, const order::SignedOrder& read) {
  const order::Order& order = read.order;
  AlarmOrder about;
  about.hash = order.hash;
  about.kind = order.kind;
  about.until = order.until;
  about.is_confirmation = order.is_confirmation();
  about.entry = entry.index;
  const order::Charter* const charter = charter_of(order);
  if (charter == nullptr) {
    return {alarm_about(errc::monitor_charter_unknown, about, to_hex(order.charter))};
  }
  const LoggedSpan logged = span_of(entry, order);
  about.binds_at = earliest_binding(order, charter->bounds, logged);
  const Result<order::OpenedContent> open = opened(order);
  const order::OpenedContent* const content = open ? &*open : nullptr;
  if (content != nullptr) about.reason = reason_in(order.kind, content->content);
  const Result<void> lawful = judge_order(read, *charter, logged, content);
  std::vector<Alarm> out;
  if (!lawful) {
    out.push_back(alarm_about(errc::monitor_unlawful, about));
    out.back().cause = lawful.error().code;
  }
  if (content == nullptr && must_open(order, *charter)) {
    out.push_back(alarm_about(errc::monitor_unopened, about));
  } else if (auto alarm = name_targets(about, order, content)) {
    out.push_back(*std::move(alarm));
  }
  if (auto alarm = check_batch(about, order)) out.push_back(*std::move(alarm));
  // No chip takes what breaks a rule, so nothing rests on it.
  if (lawful) remember(entry, order, content);
  return out;
}

void FleetView::remember(const SeenEntry& entry, const order::Order& order,
                         const order::OpenedContent* opened) {
  if (order.kind == OrderKind::license) {
    const order::Bounds& bounds = charter_of(order)->bounds;
    batches_.push_back({entry.index, order.hash, order.batch_root, order.count,
                        bounds.licence_longest,
                        std::min(entry.logged.latest, order.expires) + bounds.notice});
  }
  if (order.kind == OrderKind::enrol) enrolments_.push_back({order.issued});
  const bool releases = order.kind == OrderKind::release;
  if (opened == nullptr) {
    facts_->released_sealed = facts_->released_sealed || releases;
    return;
  }
  if (releases) {
    for (const ChipId& chip : named_in(order.kind, opened->content))
      facts_->released.insert(chip);
  }
  // Where the charter can't be read, what rests on it is told as unknown.
  if (order.kind == OrderKind::amend) static_cast<void>(hold(opened->content));
  const auto enrol =
      order.kind == OrderKind::enrol ? order::parse_enrol(opened->content) : fail(errc::order_kind);
  if (enrol) facts_->keys[crypto::chip_id(enrol->chip)] = enrol->chip;
}

/// PROTOCOL §8: what a party may read is sealed to it; an entry that doesn't open is a finding.
bool FleetView::must_open(const order::Order& order, const order::Charter& charter) const {
  if (!facts_->following.key) return false;
  const crypto::ExchangePublicKey own = crypto::x25519_public(*facts_->following.key);
  return std::ranges::any_of(charter.party_list(), [&](const order::Party& party) {
    const bool reads = (party.reads >> static_cast<unsigned>(order.kind) & 1U) != 0;
    return party.seal == own && reads;
  });
}

std::optional<Alarm> FleetView::name_targets(const AlarmOrder& about, const order::Order& order,
                                             const order::OpenedContent* opened) const {
  if (order.kind == OrderKind::license) return std::nullopt;
  if (order.has_prev) return alarm_about(errc::monitor_names_fleet, about);
  const Following& following = facts_->following;
  const std::vector<ChipId>& chips = following.chips;
  if (chips.empty() && !following.all_chips) return std::nullopt;
  // An enrolment restricts nobody, and one from before a party had its key stays sealed.
  const bool is_before_key = opened == nullptr && following.disclose != nullptr;
  if (order.kind == OrderKind::enrol && (following.all_chips || is_before_key)) return std::nullopt;
  if (opened == nullptr) {
    return alarm_about(errc::monitor_sealed, about, fmt::format("up to {} GPUs", order.count));
  }
  AlarmOrder naming = about;
  for (const ChipId& chip : named_in(order.kind, opened->content)) {
    if (following.all_chips || std::ranges::find(chips, chip) != chips.end()) {
      naming.chips.push_back(chip);
    }
  }
  if (naming.chips.empty()) return std::nullopt;
  return alarm_about(errc::monitor_names_chip, naming);
}

/// PROTOCOL §4.1: one leaf for every chip that was enrolled when the batch was made.
std::optional<Alarm> FleetView::check_batch(const AlarmOrder& about,
                                            const order::Order& order) const {
  if (order.kind != OrderKind::license) return std::nullopt;
  const auto due = std::ranges::count_if(
      enrolments_, [&](const Enrolment& chip) { return chip.issued < order.issued; });
  if (order.count >= static_cast<std::uint64_t>(due)) return std::nullopt;
  return alarm_about(
      errc::monitor_batch_short, about,
      fmt::format("{} enrolments precede it, but it has {} leaves", due, order.count));
}

const SeenBatch* FleetView::newest_batch_in_effect(UnixMillis now) const {
  const auto found = std::find_if(batches_.rbegin(), batches_.rend(),
                                  [&](const SeenBatch& batch) { return batch.notice_end <= now; });
  return found == batches_.rend() ? nullptr : &*found;
}

std::optional<crypto::PublicKey> FleetView::key_of(const ChipId& chip) const {
  const auto found = facts_->keys.find(chip);
  return found == facts_->keys.end() ? std::nullopt : std::optional(found->second);
}

std::vector<SeenBatch>::const_iterator FleetView::batch_of(const order::LeafFile& file) const {
  const Result<Digest> root =
      tlog::root_from_path(tlog::hash_leaf(file.leaf, tlog::batch_tree), file.index, file.size,
                           file.path, tlog::batch_tree);
  return std::ranges::find_if(batches_, [&](const SeenBatch& batch) {
    return root && batch.root == *root && batch.leaves == file.size.value;
  });
}

bool FleetView::has_leaf(const order::LeafFile& file) const {
  return batch_of(file) != batches_.end();
}

/// PROTOCOL §4.3: a denial may cite only a finding, all on record. Who did not ask, or was
/// released, is denied without one.
std::optional<Alarm> FleetView::check_denial(const order::Leaf& leaf,
                                             const std::string& subject) const {
  if (leaf.kind != order::LeafKind::denial) return std::nullopt;
  const bool cites = leaf.finding != Digest{};
  const bool released = facts_->released.contains(leaf.chip) || facts_->released_sealed;
  if (!cites && (leaf.request == Digest{} || released)) return std::nullopt;
  const auto found = facts_->findings.find(leaf.finding);
  std::optional<Errc> fault;
  if (found != facts_->findings.end()) {
    const SeenFinding& finding = found->second;
    const bool other = finding.chip && *finding.chip != leaf.chip;
    fault = other ? errc::finding_chip : finding.fault;
    if (!fault) return std::nullopt;
  }
  Alarm out(errc::monitor_finding, subject);
  out.detail = fmt::format("GPU {}: {}; {}", to_hex(leaf.chip.view()), leaf.denial_reason,
                           cites ? "finding " + to_hex(leaf.finding) : "no finding is cited");
  out.cause = fault;
  return out;
}

Result<std::vector<Alarm>> FleetView::check_leaf(const order::LeafFile& file,
                                                 const std::string& subject) const {
  const auto leaf = std::make_unique<order::Leaf>();
  DAYMARK_TRY(*leaf, order::parse_leaf(file.leaf));
  const std::string chip = to_hex(leaf->chip.view());
  const auto found = batch_of(file);
  if (found == batches_.end()) {
    Alarm unlogged(errc::monitor_leaf_unlogged, subject);
    unlogged.detail = chip;
    return std::vector{std::move(unlogged)};
  }
  std::vector<Alarm> out;
  const auto later = std::distance(found, batches_.end()) - 1;
  if (later > 0) {
    out.emplace_back(errc::monitor_leaf_missing, subject);
    out.back().detail = fmt::format(
        "GPU {}: its latest leaf is in entry {}; there are {} later batches, the last in entry {}",
        chip, found->entry.value, later, batches_.back().entry.value);
  }
  if (auto alarm = check_denial(*leaf, subject)) out.push_back(*std::move(alarm));
  const bool too_long =
      leaf->kind == order::LeafKind::licence && leaf->not_after - leaf->not_before > found->longest;
  if (too_long) {
    out.emplace_back(errc::monitor_unlawful, subject);
    out.back().detail = chip;
    out.back().cause = errc::order_bounds;
  }
  return out;
}

}  // namespace daymark::monitor
