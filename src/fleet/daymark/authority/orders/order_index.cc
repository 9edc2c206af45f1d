#include "daymark/authority/orders/order_index.h"

#include <algorithm>
#include <tuple>

namespace daymark::authority {

namespace {

using order::OrderPlace;

/// Compares as a chip does: of two orders from the same second, the greater hash wins.
bool is_later(const BindingOrder& order, const BindingOrder& other) {
  return std::tie(order.issued, order.hash) > std::tie(other.issued, other.hash);
}

/// Whether an order of this place stays in force until a later one takes effect.
bool stands(OrderPlace place) {
  return place == OrderPlace::policy || place == OrderPlace::firmware;
}

bool suspends(OrderPlace place) {
  return place == OrderPlace::fleet_suspension || place == OrderPlace::chip_suspension;
}

void enter(const BindingOrder& order, std::vector<BindingOrder>& into) {
  std::erase_if(into, [&](const BindingOrder& known) { return known.hash == order.hash; });
  into.insert(std::ranges::upper_bound(into, order.logged, {}, &BindingOrder::logged), order);
}

/// The latest issued order of a place; null where there is none.
const BindingOrder* latest_of(std::span<const BindingOrder> orders, OrderPlace place) {
  const BindingOrder* out = nullptr;
  for (const BindingOrder& order : orders) {
    if (order.place == place && (out == nullptr || is_later(order, *out))) out = &order;
  }
  return out;
}

/// The order that was in force when the latest one of this place was logged, for a chip that
/// received each order in time. It is null if there was none.
const BindingOrder* standing_beside(std::span<const BindingOrder> orders,
                                    const BindingOrder& latest) {
  const BindingOrder* waiting = nullptr;
  const BindingOrder* out = nullptr;
  for (const BindingOrder& order : orders) {
    if (order.place != latest.place || (waiting != nullptr && !is_later(order, *waiting))) continue;
    if (waiting != nullptr && waiting->binds_at <= order.logged.logged_at) out = waiting;
    waiting = &order;
  }
  return out;
}

/// An appeal names a published suspension, and a confirmation names the appeal, so both come after
/// the suspension in the log.
void add_confirmations(std::span<const BindingOrder> orders, std::vector<BindingOrder>& out) {
  const BindingOrder* const latest = latest_of(orders, OrderPlace::confirmation);
  const BindingOrder* suspension = latest_of(orders, OrderPlace::fleet_suspension);
  if (suspension == nullptr) suspension = latest_of(orders, OrderPlace::chip_suspension);
  for (const BindingOrder& order : orders) {
    if (order.place != OrderPlace::confirmation) continue;
    const bool confirms = suspension != nullptr && order.logged > suspension->logged;
    if (confirms || &order == latest) out.push_back(order);
  }
}

void add_counting(std::span<const BindingOrder> orders, std::vector<BindingOrder>& out) {
  for (std::size_t i = 0; i < order::order_place_count; ++i) {
    const auto place = static_cast<OrderPlace>(i);
    const BindingOrder* const latest = latest_of(orders, place);
    if (latest == nullptr || place == OrderPlace::confirmation) continue;
    const BindingOrder* const standing = stands(place) ? standing_beside(orders, *latest) : nullptr;
    if (standing != nullptr) out.push_back(*standing);
    out.push_back(*latest);
  }
  add_confirmations(orders, out);
  std::ranges::copy_if(orders, std::back_inserter(out),
                       [](const BindingOrder& order) { return !order.place; });
}

/// Whether an order issued at `issued` would already be superseded or lifted.
bool overtakes(std::span<const BindingOrder> orders, OrderPlace place, UnixMillis issued) {
  const OrderPlace lifting =
      place == OrderPlace::fleet_suspension ? OrderPlace::fleet_resume : OrderPlace::chip_resume;
  return std::ranges::any_of(orders, [&](const BindingOrder& known) {
    const bool concerns = known.place == place || (suspends(place) && known.place == lifting);
    return concerns && known.issued >= issued;
  });
}

}  // namespace

const OrderIndex::Orders& OrderIndex::of(const Digest& charter,
                                         const std::optional<ChipId>& chip) const {
  static const Orders none;
  const auto under = charters_.find(charter);
  if (under == charters_.end()) return none;
  if (!chip) return under->second.fleet;
  const auto own = under->second.chips.find(*chip);
  return own == under->second.chips.end() ? none : own->second;
}

void OrderIndex::put(const Digest& charter, const BindingOrder& order,
                     std::span<const ChipId> chips) {
  UnderCharter& under = charters_[charter];
  BindingOrder entered = order;
  if (entered.charter == Digest{}) entered.charter = charter;
  if (chips.empty()) enter(entered, under.fleet);
  for (const ChipId& chip : chips)
    enter(entered, under.chips[chip]);
  under.latest = std::max(under.latest, order.issued);
}

std::vector<BindingOrder> OrderIndex::counting(const Digest& charter, const ChipId& chip) const {
  std::vector<BindingOrder> out;
  add_counting(of(charter, {}), out);
  add_counting(of(charter, chip), out);
  std::ranges::sort(out, {},
                    [](const BindingOrder& order) { return std::tie(order.logged, order.hash); });
  return out;
}

std::vector<BindingOrder> OrderIndex::counting_apart(const Digest& charter,
                                                     const std::optional<ChipId>& chip) const {
  std::vector<BindingOrder> out;
  if (const Orders& orders = of(charter, chip); !orders.empty()) add_counting(orders, out);
  return out;
}

std::vector<ChipId> OrderIndex::named(const Digest& charter) const {
  std::vector<ChipId> out;
  const auto under = charters_.find(charter);
  if (under == charters_.end()) return out;
  for (const auto& [chip, orders] : under->second.chips)
    out.push_back(chip);
  return out;
}

order::IssueTimes OrderIndex::issue_times(const Digest& charter,
                                          const std::optional<ChipId>& chip) const {
  return issue_times_under(charter, charter, chip);
}

order::IssueTimes OrderIndex::issue_times_under(const Digest& lineage, const Digest& charter,
                                                const std::optional<ChipId>& chip) const {
  order::IssueTimes out{};
  for (const BindingOrder& order : of(lineage, chip)) {
    if (!order.place || order.logged == unlogged || order.charter != charter) continue;
    UnixMillis& latest = out[static_cast<std::size_t>(*order.place)];
    latest = std::max(latest, order.issued);
  }
  return out;
}

UnixMillis OrderIndex::latest_issued(const Digest& charter) const {
  const auto under = charters_.find(charter);
  return under == charters_.end() ? UnixMillis{} : under->second.latest;
}

bool OrderIndex::is_overtaken(const order::Order& order, std::span<const ChipId> chips) const {
  const auto place = order::place_of(order);
  // Each confirmation names an appeal of its own.
  if (!place || place == OrderPlace::confirmation) return false;
  if (order.has_prev) return overtakes(of(order.charter, {}), *place, order.issued);
  return std::ranges::any_of(chips, [&](const ChipId& chip) {
    return overtakes(of(order.charter, chip), *place, order.issued);
  });
}

void OrderHistory::add(const ParsedFile& parsed, const LogPlace& logged) {
  const order::OrderKind kind = parsed.order.kind;
  if (kind == order::OrderKind::enrol || kind == order::OrderKind::license) return;
  const MutexLock lock(mutex_);
  Entry& entry = entries_[parsed.order.hash];
  if (entry.logged == unlogged) entry.logged = logged;
  if (entry.parsed) return;
  // An order refers to the bytes of its payload, so the copy is parsed again. That can't fail.
  auto copy = std::make_shared<ParsedFile>();
  copy->file = parsed.file;
  copy->order = *order::parse_order(copy->file.payload);
  entry.parsed = std::move(copy);
}

std::vector<OrderHistory::Entry> OrderHistory::all() const {
  const MutexLock lock(mutex_);
  std::vector<Entry> out;
  out.reserve(entries_.size());
  for (const auto& [hash, entry] : entries_)
    out.push_back(entry);
  std::ranges::stable_sort(out, {}, &Entry::logged);
  return out;
}

std::shared_ptr<const ParsedFile> OrderHistory::find(const Digest& hash) const {
  const MutexLock lock(mutex_);
  const auto found = entries_.find(hash);
  return found == entries_.end() ? nullptr : found->second.parsed;
}

std::vector<OrderHistory::Entry> OrderHistory::confirmations(
    std::span<const StoredAppeal> appeals) const {
  if (appeals.empty()) return {};
  std::vector<Entry> out = all();
  std::erase_if(out, [&](const Entry& entry) {
    if (!entry.parsed->order.is_confirmation()) return true;
    const auto scope = order::parse_scope(entry.parsed->file.content);
    const auto is_named = [&](const StoredAppeal& one) { return equal(scope->appeal, one.hash); };
    return !scope || std::ranges::none_of(appeals, is_named);
  });
  return out;
}

}  // namespace daymark::authority
