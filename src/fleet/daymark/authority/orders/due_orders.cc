#include "daymark/authority/orders/due_orders.h"

#include <algorithm>
#include <tuple>

namespace daymark::authority {

namespace {

struct Due {
  LogPlace logged;
  Digest order{};
};

/// Whether an order still applies after its charter was replaced. Firmware stays approved, and a
/// transfer or release stays in effect.
bool outlives(const BindingOrder& order, UnixMillis left_at) {
  if (!order.place) return true;
  return order.place == order::OrderPlace::firmware && order.binds_at < left_at;
}

/// Collects what is due for one chip.
class DueList {
 public:
  DueList(const CharterChain& charters, const Holding& chip, UnixMillis now)
      : charters_(charters),
        links_(charters.links()),
        now_(now),
        held_(position_in(links_, chip.charter) % links_.size()) {}

  void add_orders(const OrderIndex& index, const ChipId& chip) {
    // A transfer applies to a chip even if an amendment has taken effect meanwhile.
    if (held_ > 0 && !links_[held_]->rules.inherits()) {
      for (const BindingOrder& order : index.counting(links_[held_ - 1]->charter.hash, chip))
        if (order.kind == order::OrderKind::transfer) due_.push_back({order.logged, order.hash});
    }
    for (std::size_t i = held_; i < links_.size(); ++i) {
      if (i > held_) due_.push_back({links_[i]->amendment.logged, links_[i]->amendment.order});
      if (i == held_ || !links_[i]->rules.inherits())
        add_lineage(i, index.counting(lineage_of(charters_, links_[i]->charter.hash), chip));
    }
  }

  void add_findings(std::span<const LoggedRestriction> standing) {
    for (const LoggedRestriction& one : standing) {
      const std::size_t position = position_in(links_, one.charter);
      if (!one.restriction.is_denial() || position + 1 < held_) continue;
      LogPlace place = one.logged;
      // A chip takes a finding only after the amendment to the third edition.
      if (!links_[position]->rules.inherits() && position + 1 < links_.size()) {
        place = links_[position + 1]->amendment.logged;
        place.index.value += 1 + one.logged.index.value;
      }
      due_.push_back({place, one.restriction.hash});
    }
  }

  [[nodiscard]] std::vector<Digest> hashes() {
    std::ranges::sort(due_, {}, [](const Due& one) { return std::tie(one.logged, one.order); });
    std::vector<Digest> out;
    std::ranges::transform(due_, std::back_inserter(out), &Due::order);
    return out;
  }

 private:
  void add_lineage(std::size_t link, std::span<const BindingOrder> orders) {
    const CharterLink* const next = link + 1 < links_.size() ? links_[link + 1] : nullptr;
    const bool is_left = next != nullptr && next->charter.from <= now_ && !next->rules.inherits();
    for (const BindingOrder& order : orders) {
      const std::size_t position = position_in(links_, order.charter);
      const bool is_known = position >= held_ || (position + 1 == held_ && matters(order, orders));
      if (is_known && !is_spent(order) && (!is_left || outlives(order, next->charter.from)))
        due_.push_back({order.logged, order.hash});
    }
  }

  /// A chip that was enrolled after an amendment can't verify the orders from before it, so they
  /// are offered only while they may change something.
  [[nodiscard]] bool matters(const BindingOrder& order, std::span<const BindingOrder> all) const {
    const auto lasts = [&](const BindingOrder& one) {
      return one.until > now_ || (one.kind == order::OrderKind::policy && one.until.value == 0);
    };
    if (!order.place) return true;
    if (order.place < order::OrderPlace::fleet_resume) return lasts(order);
    return std::ranges::any_of(all, [&](const BindingOrder& one) {
      return one.kind == order::OrderKind::suspend && one.charter == order.charter && lasts(one);
    });
  }

  /// Whether it is a restoration, and every denial that it could end has ended by itself.
  [[nodiscard]] bool is_spent(const BindingOrder& order) const {
    const std::size_t position = position_in(links_, order.charter);
    if (order.kind != order::OrderKind::resume || order.place || position == links_.size())
      return false;
    Millis longest;
    for (const CharterLink* const link : links_.first(position + 1))
      longest = std::max(longest, link->rules.notice + link->rules.lapsed_longest);
    return order.issued + days(14) + longest < now_;
  }

  const CharterChain& charters_;
  std::span<const CharterLink* const> links_;
  UnixMillis now_;
  std::size_t held_;  ///< 0 if the chip's charter is unknown
  std::vector<Due> due_;
};

}  // namespace

std::vector<Digest> due_orders(const CharterChain& charters, const OrderIndex& orders,
                               const Holding& chip, UnixMillis now) {
  return due_entries(charters, orders, {}, chip, now);
}

std::vector<Digest> due_entries(const CharterChain& charters, const OrderIndex& orders,
                                std::span<const LoggedRestriction> denials, const Holding& chip,
                                UnixMillis now) {
  DueList due(charters, chip, now);
  due.add_orders(orders, chip.chip);
  if (!denials.empty()) {
    const auto links = links_until(charters, now);
    const Digest lineage = lineage_of(charters, links.back()->charter.hash);
    due.add_findings(
        standing_restrictions(links, orders.counting(lineage, chip.chip), denials, now));
  }
  return due.hashes();
}

}  // namespace daymark::authority
