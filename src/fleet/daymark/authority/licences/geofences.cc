#include "daymark/authority/licences/geofences.h"

#include <algorithm>
#include <memory>
#include <ranges>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/forecast/order_events.h"
#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/entitlement/model.h"
#include "daymark/order/geofence.h"

namespace daymark::authority {

namespace {

/// Only the newest proposals to end a geofence are kept, so that a party cannot fill the store.
constexpr std::size_t endings_max = 32;

template <class Tag>
std::vector<Byte> fact_subject(Tag fact, const Digest& subject) {
  std::vector<Byte> out(subject.begin(), subject.end());
  out.push_back(static_cast<Byte>(fact));
  return out;
}

bool lists_hash(ByteView hashes, const Digest& hash) {
  for (; hashes.size() >= hash.size(); hashes = hashes.subspan(hash.size())) {
    if (equal(hashes.first(hash.size()), hash)) return true;
  }
  return false;
}

std::string zones_array(std::vector<std::string> zones) {
  std::ranges::replace(zones, std::string(), std::string("null"));
  return fmt::format("[{}]", fmt::join(zones, ","));
}

}  // namespace

Outcome<void> Geofences::load() {
  if (!charters_.empty()) return {};
  DAYMARK_TRY(const auto documents, records_.documents(DocumentKind::geofence, {}));
  for (const Document& document : documents)
    facts_[document.subject] = document.body;
  const Digest current = chain_.in_force(now_).hash;
  std::vector<order::Charter> parsed;
  for (const CharterLink* const link : chain_.links()) {
    if (link->charter.hash == current) in_force_ = parsed.size();
    DAYMARK_TRY(parsed.emplace_back(),
                about(order::parse_charter(link->charter.encoded), "charter"));
  }
  charters_ = std::move(parsed);
  return {};
}

ByteView Geofences::stored(Fact fact, const Digest& subject) const {
  const auto found = facts_.find(fact_subject(fact, subject));
  return found == facts_.end() ? ByteView() : ByteView(found->second);
}

Outcome<void> Geofences::store(Fact fact, const Digest& subject, ByteView body) {
  if (equal(stored(fact, subject), body)) return {};
  const Document document{
      DocumentKind::geofence, {}, fact_subject(fact, subject), {body.begin(), body.end()}, now_};
  DAYMARK_CHECK(records_.put_document(document));
  facts_[document.subject] = document.body;
  return {};
}

Outcome<BatchTerms> Geofences::read_terms(std::string_view json) {
  return parse_terms_with(json, [this](const JsonNode& field) { return read_fence(field); });
}

Outcome<std::string> Geofences::problem_in(std::string_view json) {
  problem_.clear();
  DAYMARK_CHECK(read_terms(json));
  return problem_;
}

Outcome<std::optional<order::Fence>> Geofences::read_fence(const JsonNode& field) {
  DAYMARK_CHECK(load());
  const Digest text_id = crypto::sha256(bytes_of(print_json(field.value())));
  const auto first = std::ranges::find_if(charters_, [&](const order::Charter& one) {
    return equal(stored(Fact::positions, text_id), one.hash);
  });
  const order::Charter& positions = first == charters_.end() ? charters_[in_force_] : *first;
  DAYMARK_TRY(const TermsFence read,
              read_fence_field(field, positions, std::span(charters_).first(in_force_ + 1)));
  if (has_positions(field)) DAYMARK_CHECK(store(Fact::positions, text_id, positions.hash));
  const Digest id = order::fence_id(read.fence);
  if (std::ranges::any_of(read.zones, [](const std::string& zone) { return !zone.empty(); })) {
    DAYMARK_CHECK(store(Fact::zones, id, bytes_of(zones_array(read.zones))));
  }
  if (read.prepared_for) DAYMARK_CHECK(store(Fact::prepared_for, id, *read.prepared_for));
  note_problem(read.fence);
  return is_ended(read.fence) ? std::nullopt : std::optional(read.fence);
}

bool Geofences::is_ended(const order::Fence& fence) const {
  const ByteView endings = stored(Fact::endings, order::fence_id(fence));
  for (std::size_t i = 1; i < charters_.size(); ++i) {
    // A later amendment may have made the geofence usable again.
    if (lists_hash(endings, charters_[i].hash) &&
        !conflict_between(fence, charters_[i - 1], charters_.back()).empty()) {
      return true;
    }
  }
  return false;
}

void Geofences::note_problem(const order::Fence& fence) {
  if (!problem_.empty()) return;
  const std::string conflict = conflict_between(fence, charters_[in_force_], charters_.back());
  if (is_ended(fence)) {
    problem_ = "was ended by an amendment, so licences are issued without it";
  } else if (!conflict.empty()) {
    problem_ = "does not suit the pending amendment, because " + conflict;
  } else if (!order::can_be_met(fence, charters_.back())) {
    problem_ = "cannot be met, because the charter does not have its beacons";
  } else {
    return;
  }
  problem_ = fmt::format("The {} in the licence terms {}.", name_of(fence), problem_);
}

std::string Geofences::conflict_between(const order::Fence& fence, const order::Charter& from,
                                        const order::Charter& to) const {
  const bool is_prepared =
      equal(stored(Fact::prepared_for, order::fence_id(fence)), order::beacons_id(to));
  std::string out = is_prepared ? "" : order::amendment_conflict(fence, from, to);
  if (!out.empty() || check_fence(fence, to) || !check_fence(fence, from)) return out;
  return "silent beacons would then stop GPUs before the notice period ends, so no licence could "
         "be issued with it";
}

Outcome<std::string> Geofences::conflict(const order::Fence& fence, const order::Charter& next) {
  DAYMARK_CHECK(load());
  return conflict_between(fence, charters_[in_force_], next);
}

Outcome<void> Geofences::end_with(const order::Fence& fence, const Digest& next_charter) {
  DAYMARK_CHECK(load());
  const Digest id = order::fence_id(fence);
  const ByteView earlier = stored(Fact::endings, id);
  if (lists_hash(earlier, next_charter)) return {};
  const ByteView kept = earlier.first(std::min(earlier.size(), (endings_max - 1) * sizeof(Digest)));
  std::vector<Byte> endings(next_charter.begin(), next_charter.end());
  endings.insert(endings.end(), kept.begin(), kept.end());
  return store(Fact::endings, id, endings);
}

Outcome<std::string> Geofences::zones(const Digest& fence_id) {
  DAYMARK_CHECK(load());
  const ByteView found = stored(Fact::zones, fence_id);
  if (found.empty()) return refuse(errc::authority_not_found, to_hex(fence_id));
  return std::string(text_of(found));
}

std::string Geofences::name_of(const order::Fence& fence) {
  const Digest id = order::fence_id(fence);
  std::set<std::string> names;
  const auto zones = parse_json(text_of(stored(Fact::zones, id))).value_or(nullptr);
  for (const nlohmann::json& zone : zones) {
    if (zone.is_object()) names.insert(text_field(zone, "name"));
  }
  const std::string out = "geofence " + to_hex(id).substr(0, 8);
  return names.empty() ? out : fmt::format("{} ({})", out, fmt::join(names, " or "));
}

namespace {

constexpr std::uint64_t replayed_batches_max = 4096;
/// Bounds the work and the memory of one call.
constexpr std::uint64_t replayed_leaves_max = 262'144;
constexpr std::uint64_t replayed_chips_max = 2048;

struct ReplayedBatch {
  BatchPlace place;
  UnixMillis logged_at;
};

/// The licences of one GPU, as input for the reference model. They never end there, because the
/// model reports no terms for a GPU that has lapsed.
struct ReplayedTerms {
  std::vector<entitlement::Event> taken;
  std::uint64_t newest_fence = 0;  ///< Of the newest licence, which the GPU may not have taken.
  Digest request{};
  UnixMillis first_answered;  ///< When the first licence for `request` was logged.

  void take(const order::Leaf& leaf, UnixMillis logged_at, Millis notice) {
    entitlement::Licence licence = forecast::licence_of(leaf);
    licence.not_after = entitlement::never;
    newest_fence = licence.terms[entitlement::Term::geofence];
    // A GPU accepts one answer to each request. One that has not asked again for a whole notice
    // period is switched off, and will accept the newest answer.
    const bool is_repeated = std::exchange(request, leaf.request) == leaf.request;
    if (!is_repeated) first_answered = logged_at;
    const bool is_spent = is_repeated && logged_at < first_answered + notice;
    if (!is_spent) taken.push_back({licence, logged_at, logged_at, logged_at, {}});
  }
};

struct ReplayedChips {
  std::map<ChipId, ReplayedTerms> terms;
  std::map<std::uint64_t, order::Fence> fences;  ///< By the model's number.

  void take(const order::Leaf& leaf, UnixMillis logged_at, Millis notice) {
    if (leaf.kind == order::LeafKind::licence) {
      ReplayedTerms& own = terms[leaf.chip];
      own.take(leaf, logged_at, notice);
      fences.try_emplace(own.newest_fence, leaf.fence);
    } else if (leaf.denial_reason == released_reason) {
      terms.erase(leaf.chip);
    }
  }
};

/// Newest first. Terms may wait for earlier ones and then for their own notice, so the list goes
/// back three notice periods. Pruned batches are left out.
Outcome<std::vector<ReplayedBatch>> recent_batches(Records& records, LeafArchive& archive,
                                                   UnixMillis now, Millis notice) {
  DAYMARK_TRY(const auto batches, records.batches({.limit = replayed_batches_max}));
  std::vector<ReplayedBatch> out;
  for (const IssuedBatch& batch : batches) {
    DAYMARK_TRY(const auto archived, archive.find(batch.place.root));
    if (!archived) continue;
    DAYMARK_TRY(const auto stored, records.order(batch.order));
    if (!stored || !stored->publication)
      return refuse(errc::authority_not_found, to_hex(batch.order));
    out.push_back({batch.place, stored->publication->logged_at});
    if (out.back().logged_at + notice + notice + notice <= now) break;
  }
  return out;
}

Outcome<void> replay_batch(LeafArchive& archive, const ReplayedBatch& batch, Page page,
                           Millis notice, ReplayedChips& chips) {
  const auto leaf = std::make_unique<order::Leaf>();
  while (page.limit > 0 && page.after < batch.place.leaves) {
    DAYMARK_TRY(const LeafList leaves, archive.page(batch.place.root, page));
    if (leaves.empty()) return refuse(errc::authority_leaves_damaged, to_hex(batch.place.root));
    for (const std::vector<Byte>& encoded : leaves) {
      DAYMARK_TRY(*leaf, about(order::parse_leaf(encoded), "leaf"));
      chips.take(*leaf, batch.logged_at, notice);
    }
    page = {page.after + leaves.size(), page.limit - leaves.size()};
  }
  return {};
}

/// The geofences that a GPU holds after the notice period, with their starts if those lie ahead.
std::map<std::uint64_t, std::optional<UnixMillis>> later_fences(const ReplayedTerms& terms,
                                                                const entitlement::Rules& rules,
                                                                UnixMillis now) {
  // A witness's clock may be a little ahead, and the GPU's grace period covers the difference.
  const UnixMillis amended = now + rules.bounds.notice + minutes(5);
  std::map<std::uint64_t, std::optional<UnixMillis>> out;
  for (const entitlement::Step& step : entitlement::entitlement_steps(
           {rules, {}, terms.taken}, now, amended + rules.bounds.licence_longest)) {
    const std::uint64_t fence = step.entitlement.terms[entitlement::Term::geofence];
    if (step.from <= amended && !out.contains(fence)) out.clear();
    out.try_emplace(fence, step.from > now ? std::optional(step.from) : std::nullopt);
  }
  out.try_emplace(terms.newest_fence);
  out.erase(0);
  return out;
}

}  // namespace

Outcome<HeldFences> find_held_fences(Records& records, LeafArchive& archive,
                                     std::uint64_t first_slot, UnixMillis now,
                                     const order::Charter& charter) {
  const Millis notice = charter.bounds.notice;
  DAYMARK_TRY(const auto batches, recent_batches(records, archive, now, notice));
  HeldFences out;
  if (batches.empty() || first_slot >= batches.front().place.leaves) return out;
  const Page page{first_slot, std::min(replayed_chips_max, replayed_leaves_max / batches.size())};
  ReplayedChips chips;
  for (const ReplayedBatch& batch : std::views::reverse(batches))
    DAYMARK_CHECK(replay_batch(archive, batch, page, notice, chips));
  for (const auto& [chip, terms] : chips.terms) {
    for (const auto& [number, starts] : later_fences(terms, forecast::rules_of(charter), now)) {
      const order::Fence& fence = chips.fences.at(number);
      HeldFence& held = out.fences[order::fence_id(fence)];
      held.fence = fence;
      ++held.gpus;
      held.starts = std::max(held.starts, starts);
    }
  }
  if (page.after + page.limit < batches.front().place.leaves) out.next = page.after + page.limit;
  return out;
}

}  // namespace daymark::authority
