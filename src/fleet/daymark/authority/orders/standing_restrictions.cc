#include "daymark/authority/orders/standing_restrictions.h"

#include <algorithm>
#include <tuple>

namespace daymark::authority {

namespace {

using order::OrderPlace;
using order::Restriction;
using order::RestrictionKind;

std::optional<RestrictionKind> restriction_kind_of(const BindingOrder& order) {
  if (order.place == OrderPlace::policy) return RestrictionKind::policy;
  if (order.place == OrderPlace::fleet_suspension) return RestrictionKind::fleet_suspension;
  if (order.place == OrderPlace::chip_suspension) return RestrictionKind::chip_suspension;
  return std::nullopt;
}

/// Its end after the amendments since it was logged, as a chip computes it.
UnixMillis end_after_amendments(std::span<const CharterLink* const> links,
                                const LoggedRestriction& logged, UnixMillis now) {
  const Restriction& one = logged.restriction;
  const std::size_t position = position_in(links, logged.charter);
  if (position == links.size()) return {};
  UnixMillis end = one.until;
  for (const CharterLink* const link : links.subspan(position + 1)) {
    const RestrictionRules& rules = link->rules;
    if (!rules.inherits() || std::ranges::count(rules.ends, one.hash) != 0) return {};
    if (one.is_denial()) end = std::min(end, one.from + rules.lapsed_longest);
    if (one.is_suspension()) end = std::min(end, one.from + rules.suspension_longest);
    if (end.value == 0) end = link->charter.from + days(365);
  }
  // A policy of the first edition has no end while that edition lasts.
  return end.value == 0 ? now + days(365) : end;
}

bool is_lifted(const Restriction& one, std::span<const BindingOrder> orders) {
  if (one.is_denial()) return latest_restoration(orders) >= one.issued;
  return one.is_suspension() && std::ranges::any_of(orders, [&](const BindingOrder& order) {
           const bool covers = order.place == OrderPlace::chip_resume ||
                               (order.place == OrderPlace::fleet_resume &&
                                one.kind == RestrictionKind::fleet_suspension);
           return covers && order.issued >= one.issued;
         });
}

/// A later suspension ends the one before at once, and a later policy when it takes effect.
bool is_replaced(const Restriction& one, std::span<const LoggedRestriction> all, UnixMillis now) {
  return !one.is_denial() && std::ranges::any_of(all, [&](const LoggedRestriction& logged) {
    const Restriction& other = logged.restriction;
    return other.kind == one.kind &&
           std::tie(other.issued, other.hash) > std::tie(one.issued, one.hash) &&
           (one.is_suspension() || other.from <= now);
  });
}

}  // namespace

UnixMillis latest_restoration(std::span<const BindingOrder> orders) {
  UnixMillis out;
  for (const BindingOrder& order : orders)
    if (order.kind == order::OrderKind::resume && !order.place) out = std::max(out, order.issued);
  return out;
}

std::vector<LoggedRestriction> standing_restrictions(std::span<const CharterLink* const> links,
                                                     std::span<const BindingOrder> orders,
                                                     std::span<const LoggedRestriction> others,
                                                     UnixMillis now) {
  std::vector<LoggedRestriction> all(others.begin(), others.end());
  for (const BindingOrder& order : orders) {
    const auto kind = restriction_kind_of(order);
    if (!kind) continue;
    const Restriction one{*kind, order.hash, order.issued, order.binds_at, order.until, {}, {}};
    all.push_back({one, order.charter, order.logged});
  }
  std::vector<LoggedRestriction> out;
  for (LoggedRestriction logged : all) {
    Restriction& one = logged.restriction;
    one.until = end_after_amendments(links, logged, now);
    if (one.until > now && !is_lifted(one, orders) && !is_replaced(one, all, now))
      out.push_back(logged);
  }
  std::ranges::sort(out, {}, [](const LoggedRestriction& logged) {
    return std::tie(logged.restriction.issued, logged.restriction.hash);
  });
  return out;
}

}  // namespace daymark::authority
