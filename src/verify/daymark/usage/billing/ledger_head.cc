#include "daymark/usage/billing/ledger_head.h"

#include <array>

#include "daymark/bundle/format.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/errors.h"
#include "daymark/order/charter.h"

namespace daymark::billing {

namespace {

constexpr std::size_t member_text_max = 256;
constexpr std::size_t order_part_max = std::size_t{32} << 10U;

Result<std::int64_t> read_milliseconds(cbor::Reader& in) {
  DAYMARK_TRY(const std::uint64_t value, in.read_unsigned_up_to(INT64_MAX));
  return static_cast<std::int64_t>(value);
}

Result<governor::OrderParts> read_order_part(cbor::Reader& in) {
  DAYMARK_TRY(const ByteView encoded, in.read_bytes(1, order_part_max));
  return bundle::parse_order_part(encoded);
}

}  // namespace

void Coverage::add(const Coverage& more) {
  *this = {gpus + more.gpus, unfinished + more.unfinished, in_fleet + more.in_fleet,
           unmetered + more.unmetered, outside + more.outside};
}

Coverage coverage_of(const Member& member, std::span<const HashedHead> days,
                     const TimeRange& range) {
  const TimeRange in_fleet = member.in_fleet(range);
  Coverage out{1, 0, in_fleet.length(), in_fleet.length(), {}};
  UnixMillis reached = in_fleet.start;
  for (const auto& [head, hash] : days) {
    if (reached < std::min(head.previous_until, in_fleet.end)) out.unfinished = 1;
    reached = std::max(reached, head.until);
    out.unmetered = out.unmetered - head.metered_within(in_fleet);
    out.outside = out.outside + head.metered_within(range) - head.metered_within(in_fleet);
  }
  if (reached < in_fleet.end) out.unfinished = 1;
  return out;
}

Digest gpu_hash(ByteView encoded_member, std::span<const HashedHead> days) {
  const Digest member = crypto::sha256(encoded_member);
  std::vector<ByteView> parts{member};
  for (const HashedHead& day : days)
    parts.emplace_back(day.hash);
  return crypto::tagged_hash("daymark usage gpu v1", crypto::sha256(parts));
}

void LedgerHead::add(const Digest& gpu) {
  chain_ = crypto::tagged_hash("daymark usage gpus v1", std::array<ByteView, 2>{chain_, gpu});
  ++gpus_;
}

Digest LedgerHead::root(const Digest& first_charter, const Scope& scope,
                        const Coverage& coverage) const {
  const Digest scope_hash = crypto::sha256(print_scope(scope));
  const Digest coverage_hash = crypto::sha256(print_coverage(coverage));
  return crypto::tagged_hash(
      "daymark usage head v1",
      std::array<ByteView, 4>{first_charter, scope_hash, chain_, coverage_hash});
}

std::vector<Byte> print_scope(const Scope& scope) {
  const std::vector<Byte> period = print_period(scope.period);
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(2);
    out.put_bytes(period);
    out.put_integer(scope.until.value);
  });
}

Result<Scope> parse_scope(ByteView encoded) {
  cbor::Reader in(encoded);
  Scope out;
  DAYMARK_CHECK(in.enter_array_of(2));
  DAYMARK_TRY(const ByteView period, in.read_bytes(1, encoded.size()));
  DAYMARK_TRY(out.period, parse_period(period));
  DAYMARK_TRY(out.until.value, read_milliseconds(in));
  DAYMARK_CHECK(in.expect_end());
  if (out.range().empty() || out.until > out.period.range().end) return fail(errc::cbor_range);
  return out;
}

std::vector<Byte> print_member(const Member& member) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(7);
    out.put_bytes(member.key.bytes);
    out.put_text(member.name);
    out.put_text(member.model);
    out.put_integer(member.joined.value);
    out.put_integer(member.left.value);
    for (const auto* const order : {&member.enrolment, &member.departure})
      *order ? out.put_bytes(bundle::print_order_part(**order)) : out.put_null();
  });
}

Result<Member> parse_member(ByteView encoded) {
  cbor::Reader in(encoded);
  Member out;
  DAYMARK_CHECK(in.enter_array_of(7));
  DAYMARK_TRY(out.key.bytes, in.read_array_of_bytes<sizeof out.key.bytes>());
  DAYMARK_TRY(out.name, in.read_text(member_text_max));
  DAYMARK_TRY(out.model, in.read_text(member_text_max));
  DAYMARK_TRY(out.joined.value, read_milliseconds(in));
  DAYMARK_TRY(out.left.value, read_milliseconds(in));
  for (auto* const order : {&out.enrolment, &out.departure}) {
    if (in.next_is_null()) {
      DAYMARK_CHECK(in.read_null());
    } else {
      DAYMARK_TRY(*order, read_order_part(in));
    }
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_charter_line(const CharterLine& charters) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(1 + charters.amendments.size());
    out.put_bytes(charters.first);
    for (const governor::OrderParts& amendment : charters.amendments)
      out.put_bytes(bundle::print_order_part(amendment));
  });
}

Result<CharterLine> parse_charter_line(ByteView encoded) {
  constexpr std::size_t charters_max = 4096;
  cbor::Reader in(encoded);
  DAYMARK_TRY(const std::size_t count, in.enter_array(charters_max));
  if (count == 0) return fail(errc::cbor_length);
  DAYMARK_TRY(const ByteView first, in.read_bytes(1, order::charter_size_max));
  CharterLine out{{first.begin(), first.end()}, {}};
  while (out.amendments.size() + 1 < count) {
    DAYMARK_TRY(out.amendments.emplace_back(), read_order_part(in));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_coverage(const Coverage& coverage) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(5);
    out.put_unsigned(coverage.gpus);
    out.put_unsigned(coverage.unfinished);
    for (const Millis span : {coverage.in_fleet, coverage.unmetered, coverage.outside})
      out.put_integer(span.value);
  });
}

Result<Coverage> parse_coverage(ByteView encoded) {
  cbor::Reader in(encoded);
  Coverage out;
  DAYMARK_CHECK(in.enter_array_of(5));
  DAYMARK_TRY(out.gpus, in.read_unsigned());
  DAYMARK_TRY(out.unfinished, in.read_unsigned_up_to(out.gpus));
  for (Millis* const span : {&out.in_fleet, &out.unmetered, &out.outside}) {
    DAYMARK_TRY(span->value, read_milliseconds(in));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

}  // namespace daymark::billing
