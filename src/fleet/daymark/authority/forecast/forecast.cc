#include "daymark/authority/forecast/forecast.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "daymark/authority/forecast/log_entries.h"
#include "daymark/authority/forecast/order_events.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/time.h"

namespace daymark::authority::forecast {

namespace {

using entitlement::Event;
using entitlement::History;

constexpr std::size_t named_gpus_max = 3;
/// How often an agent takes a new licence by default.
constexpr Millis assumed_renewal_period = hours(6);

/// The orders and batches of a fleet, from which the history of each GPU follows.
struct FleetHistory {
  entitlement::Rules first_rules;
  entitlement::Rules rules;  ///< in force now
  UnixMillis now;
  std::vector<OrderEvent> orders;
  /// For each slot that an order names, the positions of those orders in `orders`.
  std::map<std::uint64_t, std::set<std::size_t>> named;
  RecentBatches batches;
};

Outcome<void> add_orders(FleetHistory& fleet, Records& records, std::vector<OrderEvent> orders) {
  std::map<ChipId, std::set<std::size_t>> positions;
  for (OrderEvent& order : orders) {
    for (const ChipId& chip : order.chips)
      positions[chip].insert(fleet.orders.size());
    fleet.orders.push_back(std::move(order));
  }
  std::vector<ChipId> ids;
  ids.reserve(positions.size());
  for (const auto& [chip, unused] : positions)
    ids.push_back(chip);
  DAYMARK_TRY(const std::vector<HeldChip> chips, records.chips_among(ids));
  for (const HeldChip& held : chips)
    fleet.named[held.chip.slot].merge(positions.at(held.chip.chip));
  return {};
}

Outcome<FleetHistory> read_orders(const Sources& sources, const LogEntries& log) {
  const std::vector<Byte>& first = sources.orders.charters().links().front()->charter.encoded;
  DAYMARK_TRY(const order::Charter first_charter, about(order::parse_charter(first), "charter"));
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(sources.orders.charters().in_force(sources.now).encoded),
                    "charter"));
  FleetHistory out{rules_of(first_charter), rules_of(charter), sources.now, {}, {}, {}};
  DAYMARK_TRY(std::vector<OrderEvent> events, logged_events(log));
  DAYMARK_CHECK(add_orders(out, sources.records, std::move(events)));
  return out;
}

Outcome<FleetHistory> read_orders_and_batches(const Sources& sources, const LogEntries& log) {
  DAYMARK_TRY(FleetHistory out, read_orders(sources, log));
  DAYMARK_TRY(out.batches, sources.batches.recent(out.rules));
  return out;
}

/// By then every restriction that is known has begun, and every one that ends by itself has ended.
UnixMillis horizon_of(const FleetHistory& fleet) {
  UnixMillis last = fleet.now;
  for (const auto& [event, chips] : fleet.orders) {
    last = std::max(last, event.not_before);
    if (const auto* one = std::get_if<entitlement::Suspension>(&event.what))
      last = std::max(last, one->until);
    if (const auto* one = std::get_if<entitlement::Policy>(&event.what))
      last = std::max(last, one->until == entitlement::never ? last : one->until);
  }
  const order::Bounds& bounds = fleet.rules.bounds;
  return last + bounds.notice + bounds.notice + bounds.licence_longest + bounds.grace +
         bounds.grace + fleet.rules.silence.lapsed_longest;
}

/// Adds a leaf as if its batch had been drafted and logged `later`.
void add_leaf(History& history, const LeafContent& content, UnixMillis logged_at, Millis later) {
  const UnixMillis time = logged_at + later;
  if (const auto* denial = std::get_if<entitlement::Denial>(&content))
    history.events.push_back({*denial, time, time, time, {}});
  if (const auto* licence = std::get_if<entitlement::Licence>(&content)) {
    const entitlement::Licence moved{licence->not_before + later, licence->not_after + later,
                                     licence->allowance, licence->terms};
    history.events.push_back({moved, time, time, time, {}});
  }
}

/// The batch that future ones repeat for the slot. Under the third edition a denial ends by itself,
/// and the GPU's licences then return.
const LoggedBatch& repeated_batch(const FleetHistory& fleet, std::uint64_t slot) {
  const std::vector<LoggedBatch>& batches = fleet.batches.oldest_first;
  const LeafContent& newest = content_at(*batches.back().summary, slot);
  if (fleet.rules.edition < 3 || !std::holds_alternative<entitlement::Denial>(newest))
    return batches.back();
  for (const LoggedBatch& batch : std::views::reverse(batches)) {
    if (std::holds_alternative<entitlement::Licence>(content_at(*batch.summary, slot)))
      return batch;
  }
  return batches.back();
}

struct ForecastGpu {
  std::uint64_t slot = 0;
  UnixMillis enrolled_at;  ///< It has served none of the fleet's suspensions before this time.
  std::set<const LoggedBatch*> untaken;  ///< The GPU did not take its leaf from these.
};

void add_leaves(History& history, const FleetHistory& fleet, const ForecastGpu& gpu,
                UnixMillis end) {
  const std::uint64_t slot = gpu.slot;
  const std::vector<LoggedBatch>& batches = fleet.batches.oldest_first;
  if (batches.empty()) return;
  if (fleet.batches.has_earlier) {  // The oldest terms are taken to be in force already.
    const LoggedBatch& oldest = batches.front();
    add_leaf(history, content_at(*oldest.summary, slot), oldest.logged_at,
             -fleet.rules.bounds.notice);
  }
  UnixMillis renewed_at;
  for (const LoggedBatch& batch : batches) {
    if (gpu.untaken.contains(&batch)) continue;
    add_leaf(history, content_at(*batch.summary, slot), batch.logged_at, {});
    renewed_at = batch.logged_at;
  }
  const LoggedBatch& repeated = repeated_batch(fleet, slot);
  const LeafContent& content = content_at(*repeated.summary, slot);
  const auto* const licence = std::get_if<entitlement::Licence>(&content);
  // Renewals overlap, and only the first few must be close together, since they start notices.
  const Millis half{licence != nullptr ? (licence->not_after - licence->not_before).value / 2
                                       : days(1).value};
  const Millis shortest{(end - fleet.now).value / 4096 + 1};
  const UnixMillis settled = fleet.now + fleet.rules.bounds.notice + assumed_renewal_period;
  const Millis period = std::min(half, assumed_renewal_period);
  for (UnixMillis time = std::max(fleet.now, renewed_at + period); time < end;
       time = time + std::max(shortest, time < settled ? period : half)) {
    add_leaf(history, content, repeated.logged_at, time - repeated.logged_at);
  }
}

Outcome<ForecastGpu> gpu_in_slot(Records& records, std::uint64_t slot) {
  DAYMARK_TRY(const std::vector<ChipRecord> found, records.chips_page({slot, 1}));
  if (found.empty()) return ForecastGpu{slot, {}, {}};
  DAYMARK_TRY(const auto first, records.order_at({found.front().chip, 1}));
  if (!first || first->kind != order::OrderKind::enrol || !first->publication)
    return ForecastGpu{slot, {}, {}};
  return ForecastGpu{slot, first->publication->logged_at, {}};
}

History history_of(const FleetHistory& fleet, const ForecastGpu& gpu, UnixMillis end) {
  History out{fleet.first_rules, {}, {}};
  const auto named = fleet.named.find(gpu.slot);
  for (std::size_t i = 0; i < fleet.orders.size(); ++i) {
    const bool is_named = named != fleet.named.end() && named->second.contains(i);
    if (!is_named && !fleet.orders[i].chips.empty()) continue;
    Event& event = out.events.emplace_back(fleet.orders[i].event);
    event.received = std::max(event.received, gpu.enrolled_at);
  }
  add_leaves(out, fleet, gpu, end);
  std::ranges::stable_sort(out.events, {}, &Event::received);
  return out;
}

struct GpuGroup {
  std::uint64_t count = 0;
  std::vector<std::uint64_t> first_slots;
};

void add_slots(std::vector<std::uint64_t>& slots, std::uint64_t first, std::uint64_t end) {
  for (; first < end && slots.size() < named_gpus_max; ++first)
    slots.push_back(first);
}

/// Whether the order that `after` has in addition to `before` can change anything for the slot.
bool is_affected(const FleetHistory& before, const FleetHistory& after, std::uint64_t slot) {
  const bool names_gpus =
      after.orders.size() > before.orders.size() && !after.orders.back().chips.empty();
  const auto named = after.named.find(slot);
  if (named == after.named.end()) return !names_gpus;
  const auto is_release = [&](std::size_t i) {
    return i < before.orders.size() &&
           std::holds_alternative<entitlement::Release>(before.orders[i].event.what);
  };
  if (std::ranges::any_of(named->second, is_release)) return false;
  return !names_gpus || named->second.contains(before.orders.size());
}

/// The affected GPUs that have the same history, so that the model runs once for each group.
std::vector<GpuGroup> groups_of(const FleetHistory& before, const FleetHistory& fleet,
                                std::uint64_t gpu_count) {
  std::set<std::uint64_t> starts{0, gpu_count};
  for (const auto& [slot, orders] : fleet.named)
    starts.insert({slot, slot + 1});
  for (const LoggedBatch& batch : fleet.batches.oldest_first) {
    for (const auto& [slot, content] : *batch.summary)
      starts.insert(slot);
  }
  std::map<std::pair<std::set<std::size_t>, std::vector<LeafContent>>, GpuGroup> groups;
  for (auto start = starts.begin(); *start < gpu_count; ++start) {
    if (!is_affected(before, fleet, *start)) continue;
    decltype(groups)::key_type key;
    if (fleet.named.contains(*start)) key.first = fleet.named.at(*start);
    for (const LoggedBatch& batch : fleet.batches.oldest_first)
      key.second.push_back(content_at(*batch.summary, *start));
    GpuGroup& group = groups[std::move(key)];
    group.count += *std::next(start) - *start;
    add_slots(group.first_slots, *start, *std::next(start));
  }
  std::vector<GpuGroup> out;
  out.reserve(groups.size());
  for (auto& [key, group] : groups)
    out.push_back(std::move(group));
  return out;
}

Outcome<FleetHistory> with_order(FleetHistory fleet, const Sources& sources, const LogEntries& log,
                                 const ParsedFile& order) {
  if (order.order.kind == order::OrderKind::license) {
    DAYMARK_TRY(BatchSummary summary, sources.batches.read(order.order.batch_root));
    fleet.batches.oldest_first.push_back(
        {sources.now, std::make_shared<BatchSummary>(std::move(summary)), {}});
  }
  DAYMARK_TRY(const auto event, event_of(log, order, sources.now));
  if (event) DAYMARK_CHECK(add_orders(fleet, sources.records, {*event}));
  return fleet;
}

Outcome<Forecast> differences(const Sources& sources, const FleetHistory& before,
                              const FleetHistory& after) {
  DAYMARK_TRY(const std::uint64_t gpu_count, sources.records.chip_count());
  const UnixMillis end = horizon_of(after);
  std::map<entitlement::Change, FleetChange> changes;
  for (const GpuGroup& group : groups_of(before, after, gpu_count)) {
    DAYMARK_TRY(const ForecastGpu gpu, gpu_in_slot(sources.records, group.first_slots.front()));
    for (const entitlement::Change& change : changes_between(
             history_of(before, gpu, end), history_of(after, gpu, end), sources.now, end)) {
      FleetChange& all = changes[change];
      all.change = change;
      all.gpu_count += group.count;
      for (const std::uint64_t one : group.first_slots)
        add_slots(all.first_slots, one, one + 1);
    }
  }
  Forecast out{{}, before.batches.is_complete};
  for (auto& [change, all] : changes) {
    std::ranges::sort(all.first_slots);
    out.changes.push_back(std::move(all));
  }
  return out;
}

Outcome<bool> is_ever_in_force(Records& records, const FleetHistory& fleet,
                               const order::Order& order) {
  const UnixMillis end = horizon_of(fleet);
  const auto holds_for = [&](const ForecastGpu& gpu) {
    return takes_effect(history_of(fleet, gpu, end), number_of(order.hash), fleet.now, end);
  };
  // An order for the fleet also applies to a GPU that is enrolled from now on.
  if (fleet.orders.back().chips.empty()) return holds_for({UINT64_MAX, fleet.now, {}});
  std::size_t enrolled = 0;
  for (const auto& [slot, orders] : fleet.named) {
    if (!orders.contains(fleet.orders.size() - 1)) continue;
    DAYMARK_TRY(const ForecastGpu gpu, gpu_in_slot(records, slot));
    if (holds_for(gpu)) return true;
    ++enrolled;
  }
  // Another authority may hold the GPUs that this one does not know.
  return enrolled < fleet.orders.back().chips.size();
}

History without_yearly_limit(History history) {
  constexpr Millis unreachable = days(36500);
  history.rules.bounds.suspension_budget = unreachable;
  for (Event& event : history.events) {
    if (auto* const amendment = std::get_if<entitlement::Amendment>(&event.what))
      amendment->rules.bounds.suspension_budget = unreachable;
  }
  return history;
}

void ignore_amendments_since(FleetHistory& fleet, UnixMillis time) {
  for (auto& [event, chips] : fleet.orders) {
    if (std::holds_alternative<entitlement::Amendment>(event.what) && event.logged >= time)
      event.not_before = entitlement::never;
  }
}

/// Under a first-edition charter, a governor of release 0.1.0 serves a suspension that an amendment
/// ends in the model. The authority does not know which release a GPU ran.
bool depends_on_governor(const CharterChain& charters, const order::Order& suspension) {
  const DatedCharter* const named = charters.find(suspension.charter);
  if (named == nullptr || charters.in_force(suspension.until).hash == named->hash) return false;
  const Result<order::Charter> charter = order::parse_charter(named->encoded);
  return charter && charter->edition == order::Edition::first;
}

UnixMillis end_in_history(const History& history, const order::Order& suspension) {
  UnixMillis out;
  bool was_in_force = false;
  for (const entitlement::Step& step :
       entitlement_steps(history, suspension.issued, suspension.until)) {
    if (was_in_force) out = step.from;
    was_in_force = step.entitlement.orders.contains(number_of(suspension.hash));
  }
  return out;
}

std::optional<SuspensionSpan> next_span(const History& history, UnixMillis now, UnixMillis end) {
  std::optional<UnixMillis> since;
  for (const entitlement::Step& step : entitlement_steps(history, {}, end)) {
    if (step.entitlement.state == entitlement::State::suspended) {
      since = since.value_or(step.from);
      continue;
    }
    if (since && step.from > now) return SuspensionSpan{*since, step.from};
    since.reset();
  }
  return std::nullopt;
}

Outcome<std::optional<SuspensionSpan>> next_suspension(Records& records, const FleetHistory& fleet,
                                                       const ChipId& chip, bool reports_suspended) {
  DAYMARK_TRY(const auto record, records.chip(chip));
  ForecastGpu gpu{UINT64_MAX, fleet.now, {}};  // It is waiting to be enrolled.
  if (record) {
    DAYMARK_TRY(gpu, gpu_in_slot(records, record->slot));
  }
  const UnixMillis end = horizon_of(fleet);
  const History history = history_of(fleet, gpu, end);
  auto out = next_span(history, fleet.now, end);
  const auto longest = next_span(without_yearly_limit(history), fleet.now, end);
  if (!longest) return out;
  const bool is_expected = out && out->from <= fleet.now;
  if (reports_suspended && !is_expected && longest->from <= fleet.now) return longest;
  if (out && out->until < longest->until) out->latest_end = longest->until;
  return out;
}

}  // namespace

bool has_consequences(order::OrderKind kind) {
  using enum order::OrderKind;
  return kind != enrol && kind != firmware && kind != transfer;
}

Outcome<Forecast> consequences_of(const Sources& sources, const ParsedFile& order) {
  DAYMARK_TRY(const LogEntries log, LogEntries::read(sources.records, sources.orders));
  DAYMARK_TRY(const FleetHistory before, read_orders_and_batches(sources, log));
  DAYMARK_TRY(const FleetHistory after, with_order(before, sources, log, order));
  return differences(sources, before, after);
}

Outcome<Forecast> consequences_of(const Sources& sources, const order::Finding& finding) {
  DAYMARK_TRY(const LogEntries log, LogEntries::read(sources.records, sources.orders));
  DAYMARK_TRY(const FleetHistory before, read_orders_and_batches(sources, log));
  if (!finding.decision.denies) return Forecast{};
  const entitlement::Finding denial{number_of(finding.hash)};
  OrderEvent event{{denial, sources.now, sources.now, finding.decision.decided, {}}, {}};
  if (finding.notice.chip) event.chips = {*finding.notice.chip};
  FleetHistory after = before;
  DAYMARK_CHECK(add_orders(after, sources.records, {event}));
  return differences(sources, before, after);
}

Outcome<Forecast> future_of(const Sources& sources, const ChipRecord& chip) {
  DAYMARK_TRY(const LogEntries log, LogEntries::read(sources.records, sources.orders));
  DAYMARK_TRY(const FleetHistory fleet, read_orders_and_batches(sources, log));
  const UnixMillis end = horizon_of(fleet);
  DAYMARK_TRY(ForecastGpu gpu, gpu_in_slot(sources.records, chip.slot));
  // Every batch has a leaf for the GPU, but it takes only one for each of its requests.
  std::optional<Digest> last_request;
  for (const LoggedBatch& batch : fleet.batches.oldest_first) {
    DAYMARK_TRY(const auto request, sources.batches.answered_request(batch.place, chip.slot));
    if (request && request == last_request) gpu.untaken.insert(&batch);
    last_request = request;
  }
  Forecast out{{}, fleet.batches.is_complete};
  for (const entitlement::Change& change :
       changes_over_time(history_of(fleet, gpu, end), sources.now, end)) {
    out.changes.push_back({change, 1, {chip.slot}});
  }
  return out;
}

Outcome<SuspensionEnds> ends_of_suspension(const Sources& sources, const order::Order& suspension) {
  DAYMARK_TRY(const LogEntries log, LogEntries::read(sources.records, sources.orders));
  DAYMARK_TRY(FleetHistory fleet, read_orders(sources, log));
  SuspensionEnds out;
  const CharterChain& charters = sources.orders.charters();
  out.ignores_amendment = depends_on_governor(charters, suspension);
  if (out.ignores_amendment)
    ignore_amendments_since(fleet, charters.find(suspension.charter)->from);
  const auto add = [&](const ForecastGpu& gpu) {
    const History history = history_of(fleet, gpu, suspension.until);
    out.each.push_back(end_in_history(history, suspension));
    if (out.latest < suspension.until)
      out.latest = std::max(out.latest, end_in_history(without_yearly_limit(history), suspension));
  };
  if (suspension.stream() == order::Stream::fleet) add({UINT64_MAX, {}, {}});
  const auto is_it = [&](std::size_t position) {
    const auto* one = std::get_if<entitlement::Suspension>(&fleet.orders[position].event.what);
    return one != nullptr && one->id == number_of(suspension.hash);
  };
  for (const auto& [slot, positions] : fleet.named) {
    if (std::ranges::none_of(positions, is_it)) continue;
    DAYMARK_TRY(const ForecastGpu gpu, gpu_in_slot(sources.records, slot));
    add(gpu);
  }
  return out;
}

Outcome<SuspensionLookup> read_suspensions(const Sources& sources) {
  DAYMARK_TRY(const LogEntries log, LogEntries::read(sources.records, sources.orders));
  DAYMARK_TRY(FleetHistory fleet, read_orders(sources, log));
  return std::bind_front(next_suspension, std::ref(sources.records), std::move(fleet));
}

Outcome<void> check_takes_effect(const Sources& sources, const ParsedFile& order) {
  DAYMARK_TRY(const LogEntries log, LogEntries::read(sources.records, sources.orders));
  DAYMARK_TRY(const std::string reason, wrong_reference(log, order, sources.now));
  if (!reason.empty()) return refuse(errc::authority_order_ineffective, "order", reason);
  if (order.order.is_confirmation() || order.order.kind == order::OrderKind::amend) return {};
  DAYMARK_TRY(FleetHistory logged, read_orders(sources, log));
  DAYMARK_TRY(FleetHistory fleet, with_order(std::move(logged), sources, log, order));
  DAYMARK_TRY(const bool is_effective, is_ever_in_force(sources.records, fleet, order.order));
  if (is_effective) return {};
  if (const DatedCharter* const next = sources.orders.charters().waiting(sources.now)) {
    ignore_amendments_since(fleet, sources.orders.charters().in_force(sources.now).from);
    DAYMARK_TRY(const bool is_ended, is_ever_in_force(sources.records, fleet, order.order));
    if (is_ended) {
      return refuse(
          errc::authority_order_ineffective, "order",
          "an amendment ends it before it starts; draft it again after " + to_rfc3339(next->from));
    }
  }
  return refuse(
      errc::authority_order_ineffective, "order",
      "a later resume lifts it, or its GPUs are released by its start, have used up their "
      "days of suspension, or have another suspension that delays it beyond its end");
}

}  // namespace daymark::authority::forecast
