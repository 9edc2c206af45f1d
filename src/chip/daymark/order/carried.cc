#include "daymark/order/carried.h"

#include "daymark/cbor/layout.h"
#include "daymark/order/errors.h"

namespace daymark::order {

namespace {

constexpr std::size_t carried_level_max = 4;

constexpr auto restriction_layout = cbor::layout<Restriction>(
    cbor::items(8, field::content),
    DAYMARK_MEMBER(Restriction, kind, field::kind,
                   static_cast<std::size_t>(RestrictionKind::chip_denial)),
    DAYMARK_MEMBER(Restriction, hash, field::content),
    as(cbor::Form::unix_seconds, DAYMARK_MEMBER(Restriction, issued, field::issued)),
    as(cbor::Form::unix_seconds, DAYMARK_MEMBER(Restriction, from, field::not_before)),
    as(cbor::Form::unix_seconds, DAYMARK_MEMBER(Restriction, until, field::until)),
    DAYMARK_MEMBER(Restriction, detail, field::content),
    as(cbor::Form::unix_seconds, DAYMARK_MEMBER(Restriction, appeal_deadline, field::appealed)),
    DAYMARK_MEMBER(Restriction, level_least, field::content, carried_level_max));

}  // namespace

Millis longest_restriction(RestrictionKind kind, const Charter& charter) {
  if (kind == RestrictionKind::policy) return days(365);
  return kind >= RestrictionKind::fleet_denial ? charter.silence.lapsed_longest
                                               : charter.bounds.suspension_longest;
}

Result<void> parse_carried_into(ByteView encoded, CarriedList& out) {
  out.count = 0;
  if (encoded.empty()) return ok();
  cbor::Reader in(encoded);
  DAYMARK_TRY(const std::size_t count, in.enter_array(carried_max, field::content));
  if (count == 0) return fail(errc::order_content, field::content);
  for (; out.count < count; ++out.count)
    DAYMARK_CHECK(cbor::read_layout(in, restriction_layout, out.items[out.count]));
  return in.expect_end();
}

void put_carried(std::span<const Restriction> restrictions, cbor::Writer& out) {
  out.open_array(restrictions.size());
  for (const Restriction& one : restrictions)
    cbor::put_layout(out, restriction_layout, one);
}

}  // namespace daymark::order
