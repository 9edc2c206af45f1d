#include "daymark/authority/orders/order_streams.h"

#include <algorithm>

#include "daymark/order/named.h"

namespace daymark::authority {

namespace {

using order::OrderKind;

StatedPlace place_of(const order::Target& target) {
  return {{target.chip, target.seq}, target.prev};
}

/// The hash of the order at a position, or zeros if the position is free.
Outcome<Digest> holder_of(Records& records, const StreamPlace& place) {
  DAYMARK_TRY(const auto holder, records.order_at(place));
  return holder ? holder->hash : Digest{};
}

}  // namespace

Result<std::vector<StatedPlace>> stated_places(const order::Order& order, ByteView content) {
  if (order.has_prev) {
    const StreamPlace of_fleet{{}, order.seq};
    return std::vector{StatedPlace{of_fleet, order.prev}};
  }
  DAYMARK_TRY(const std::vector<order::Target> targets, named_targets(order.kind, content));
  std::vector<StatedPlace> out;
  std::ranges::transform(targets, std::back_inserter(out), place_of);
  return out;
}

std::vector<ChipId> named_chips(std::span<const StatedPlace> places) {
  std::vector<ChipId> out;
  for (const StatedPlace& place : places) {
    if (place.at.chip) out.push_back(*place.at.chip);
  }
  return out;
}

bool fits_first_image(const order::Order& order, const order::Bounds& bounds,
                      UnixMillis logged_at) {
  if (order::is_relief(order.kind)) {
    return order.expires > order.issued && order.expires <= order.issued + days(365);
  }
  if (order.kind != OrderKind::suspend || order.is_confirmation()) return true;
  const UnixMillis binds_at = std::max(logged_at + bounds.notice, order.not_before);
  return order.until - binds_at <= bounds.suspension_longest;
}

Outcome<std::vector<StreamPlace>> free_places(Records& records,
                                              std::span<const StatedPlace> places) {
  std::vector<StreamPlace> free;
  for (const StatedPlace& place : places) {
    DAYMARK_TRY(const order::StreamHead head, records.head(place.at.chip));
    if (head.continues_with(place.at.seq, place.prev)) free.push_back(place.at);
  }
  return free;
}

Outcome<void> enter_streams(Records& records, const Digest& order,
                            std::span<const StatedPlace> places) {
  DAYMARK_TRY(const std::vector<StreamPlace> free, free_places(records, places));
  return free.empty() ? Outcome<void>{} : records.put_places(order, free);
}

Outcome<void> leave_streams(Records& records, const Digest& order,
                            std::span<const StatedPlace> places) {
  for (const StatedPlace& place : places) {
    DAYMARK_TRY(const Digest holder, holder_of(records, place.at));
    if (holder == order) DAYMARK_CHECK(records.cut_stream(place.at));
  }
  return {};
}

Outcome<bool> is_in_streams(Records& records, const Digest& order,
                            std::span<const StatedPlace> places) {
  for (const StatedPlace& place : places) {
    DAYMARK_TRY(const Digest holder, holder_of(records, place.at));
    if (holder != order) return false;
  }
  return true;
}

}  // namespace daymark::authority
