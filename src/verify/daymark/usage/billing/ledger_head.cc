#include "daymark/usage/billing/ledger_head.h"

#include <array>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/bundle/format.h"
#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/order/charter.h"

namespace daymark::billing {

namespace {

constexpr std::size_t member_text_max = 256;
constexpr std::size_t order_part_max = std::size_t{32} << 10U;

Result<std::int64_t> read_milliseconds(cbor::Reader& in) {
  return cbor::read_as<std::int64_t>(in, INT64_MAX);
}

Result<governor::OrderParts> read_order_part(cbor::Reader& in) {
  DAYMARK_TRY(const ByteView encoded, in.read_bytes(1, order_part_max));
  return bundle::parse_order_part(encoded);
}

/// Its times are written as the distance from each to the next, starting at 1970.
void put_export(const Export& one, cbor::Writer& out) {
  out.open_array(4 + (2 * one.metered.size()));
  out.put_bytes(one.chip.view());
  out.put_bytes(one.ledger);
  UnixMillis done;
  const auto put = [&](UnixMillis time) {
    out.put_integer((time - std::exchange(done, time)).value);
  };
  put(one.time.start);
  for (const TimeRange& range : one.metered) {
    put(range.start);
    put(range.end);
  }
  put(one.time.end);
}

Result<Export> read_export(cbor::Reader& in, const TimeRange& scope) {
  Export out;
  DAYMARK_TRY(const std::size_t items, in.enter_array(scope_size_max));
  if (items < 4 || items % 2 != 0) return fail(errc::cbor_length);
  DAYMARK_TRY(out.chip.bytes, in.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.ledger, in.read_array_of_bytes<sizeof(Digest)>());
  std::vector<UnixMillis> times;
  for (UnixMillis done; times.size() < items - 2; times.push_back(done)) {
    DAYMARK_TRY(const std::int64_t step, read_milliseconds(in));
    if (step > (scope.end - done).value) return fail(errc::cbor_range);
    done = done + Millis{step};
  }
  out.time = {times.front(), times.back()};
  if (out.time.start < scope.start || out.time.empty()) return fail(errc::cbor_range);
  for (std::size_t i = 1; i + 1 < times.size(); i += 2)
    out.metered.push_back({times[i], times[i + 1]});
  return out;
}

}  // namespace

std::span<const Export> Scope::exports_of(const crypto::PublicKey& gpu) const {
  if (exports.empty()) return {};
  return std::ranges::equal_range(exports, crypto::chip_id(gpu), {}, &Export::chip);
}

std::string name_of(const Member& member) {
  return member.name.empty() ? to_hex(crypto::chip_id(member.key).view()) : sanitise(member.name);
}

std::string name_of(const Member& member, Day day) {
  return fmt::format("{} on {:.10}", name_of(member), to_rfc3339(range_of_day(day).start));
}

void Coverage::add(const Coverage& more) {
  *this = {gpus + more.gpus, unfinished + more.unfinished, in_fleet + more.in_fleet,
           unmetered + more.unmetered, outside + more.outside};
}

TimeRange time_after_summaries(const Member& member, std::span<const HashedHead> days,
                               const Scope& scope) {
  TimeRange out = member.in_fleet(scope.range());
  for (const HashedHead& day : days) {
    for (const TimeRange& range : day.head.metered)
      if (range.start < out.end) out.start = std::max(out.start, range.end);
  }
  return out;
}

Coverage coverage_of(const Member& member, std::span<const HashedHead> days, const Scope& scope) {
  const TimeRange range = scope.range();
  const TimeRange in_fleet = member.in_fleet(range);
  Coverage out{1, 0, in_fleet.length(), in_fleet.length(), {}};
  // Nothing is missing during each of these.
  std::vector<TimeRange> reported;
  for (const auto& [head, hash] : days) {
    reported.push_back({head.previous_until, head.until});
    out.unmetered = out.unmetered - head.metered_within(in_fleet);
    out.outside = out.outside + head.metered_within(range) - head.metered_within(in_fleet);
  }
  const TimeRange after = time_after_summaries(member, days, scope);
  for (const Export& one : scope.exports_of(member.key)) {
    if (one.time.within(after).empty()) continue;
    reported.push_back(one.time.within(after));
    out.unmetered = out.unmetered - length_within(one.metered, after);
  }
  std::ranges::sort(reported, {}, &TimeRange::start);
  UnixMillis reached = in_fleet.start;
  for (const TimeRange& time : reported)
    if (time.start <= reached) reached = std::max(reached, time.end);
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
    out.open_array(2 + scope.exports.size());
    out.put_bytes(period);
    out.put_integer(scope.until.value);
    for (const Export& one : scope.exports)
      put_export(one, out);
  });
}

Result<Scope> parse_scope(ByteView encoded) {
  cbor::Reader in(encoded);
  Scope out;
  DAYMARK_TRY(const std::size_t items, in.enter_array(scope_size_max));
  if (items < 2 || encoded.size() > scope_size_max) return fail(errc::cbor_length);
  DAYMARK_TRY(const ByteView period, in.read_bytes(1, encoded.size()));
  DAYMARK_TRY(out.period, parse_period(period));
  DAYMARK_TRY(out.until.value, read_milliseconds(in));
  if (out.range().empty() || out.until > out.period.range().end) return fail(errc::cbor_range);
  while (out.exports.size() + 2 < items) {
    DAYMARK_TRY(out.exports.emplace_back(), read_export(in, out.range()));
  }
  const auto is_early = [](const Export& one, const Export& next) {
    return std::tie(next.chip, next.time.start) < std::tie(one.chip, one.time.end);
  };
  if (std::ranges::adjacent_find(out.exports, is_early) != out.exports.end())
    return fail(errc::cbor_range);
  DAYMARK_CHECK(in.expect_end());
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
    if (!cbor::skip_null(in)) {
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
