#include "daymark/order/latest.h"

#include "daymark/order/errors.h"
#include "daymark/order/fields_internal.h"

namespace daymark::order {

std::optional<OrderPlace> place_of(const Order& order) {
  switch (order.kind) {
    case OrderKind::policy: return OrderPlace::policy;
    case OrderKind::firmware: return OrderPlace::firmware;
    case OrderKind::suspend:
      if (order.is_confirmation()) return OrderPlace::confirmation;
      return order.has_prev ? OrderPlace::fleet_suspension : OrderPlace::chip_suspension;
    case OrderKind::resume:
      if (order.is_restoration()) return std::nullopt;
      return order.has_prev ? OrderPlace::fleet_resume : OrderPlace::chip_resume;
    default: return std::nullopt;
  }
}

bool reaches(const IssueTimes& mine, const IssueTimes& wanted) {
  for (std::size_t i = 0; i < order_place_count; ++i)
    if (mine[i] < wanted[i]) return false;
  return true;
}

Result<void> read_issue_times(cbor::Reader& in, IssueTimes& out) {
  DAYMARK_CHECK(in.enter_array_of(order_place_count, field::issued));
  for (UnixMillis& time : out) {
    DAYMARK_TRY(time, internal::read_time(in, field::issued));
  }
  return ok();
}

void put_issue_times(const IssueTimes& times, cbor::Writer& out) {
  out.open_array(order_place_count);
  for (const UnixMillis time : times)
    internal::put_time(out, time);
}

}  // namespace daymark::order
