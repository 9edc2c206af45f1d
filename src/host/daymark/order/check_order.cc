#include "daymark/order/check_order.h"

#include <algorithm>
#include <memory>

#include "daymark/base/time.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/errors.h"
#include "daymark/order/named.h"

namespace daymark::order {

namespace {

/// How far a drafter's clock may be ahead. An order that is issued more than a day after its log
/// time is void.
constexpr Millis drafted_ahead = days(1);

Outcome<void> check_next(OrderKind kind, ByteView content) {
  DAYMARK_TRY(const ByteView encoded, named_charter(kind, content));
  if (encoded.empty()) return {};
  DAYMARK_TRY(const Charter next, about(parse_charter(encoded), "new charter"));
  const auto findings = check_charter(next);
  if (findings.empty()) return {};
  return refuse(findings.front().rule, "new charter", findings.front().detail);
}

/// Without a signature there is no envelope yet.
Result<void> read_signed(const OrderFile& file, std::vector<Byte>& envelope, SignedOrder& out) {
  if (file.signatures.empty()) return parse_order_into(file.payload, out.order);
  DAYMARK_TRY(envelope, envelope_of(file));
  return parse_signed_order_into(envelope, out);
}

/// Adds the limit that an order exceeds to the error.
Failure with_limit(Error error, const Order& order, const Charter& charter) {
  if (error.code != errc::order_bounds) return error;
  std::string limit;
  if (error.field == field::issued) {
    limit = "it was drafted more than a day after this machine's time";
  } else if (error.field == field::expires) {
    limit = charter.edition >= Edition::second ? "it must expire within 14 d"
                                               : "it must expire within 365 d";
  } else if (error.field == field::until && order.kind == OrderKind::suspend) {
    limit = "a suspension must end after it takes effect, and can last at most " +
            to_words(charter.bounds.suspension_longest);
  }
  return {error, {}, limit};
}

Outcome<Lawful> check_file(const OrderFile& file, const Charter& charter, UnixMillis now,
                           bool is_unfinished) {
  const auto scratch = std::make_unique<ProofScratch>();
  std::vector<Byte> envelope;
  DAYMARK_CHECK(read_signed(file, envelope, scratch->order));
  const Order& order = scratch->order.order;
  if (order.issued > now + drafted_ahead)
    return std::unexpected(with_limit({errc::order_bounds, field::issued}, order, charter));
  const Disclosed disclosed{file.salt, file.content};
  OrderCase what;
  what.order = &scratch->order;
  what.charter = &charter;
  what.logged = {now, std::max(now, order.expires)};
  what.disclosed = &disclosed;
  what.unfinished = is_unfinished;
  const Result<Lawful> lawful = check_lawful(what, scratch->policy, scratch->rest);
  if (!lawful) return std::unexpected(with_limit(lawful.error(), order, charter));
  DAYMARK_CHECK(check_next(order.kind, file.content));
  return *lawful;
}

}  // namespace

Outcome<Lawful> check_order(const OrderFile& file, const Charter& charter, UnixMillis now) {
  return check_file(file, charter, now, true);
}

Outcome<Lawful> check_signed_order(const OrderFile& file, const Charter& charter) {
  DAYMARK_TRY(const Order order, parse_order(file.payload));
  return check_file(file, charter, order.issued, false);
}

}  // namespace daymark::order
