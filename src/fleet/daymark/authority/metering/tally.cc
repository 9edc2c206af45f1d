#include "daymark/authority/metering/tally.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "daymark/cbor/encode.h"
#include "daymark/cbor/layout.h"
#include "daymark/cbor/reader.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/judge.h"

namespace daymark::authority::metering {

namespace {

constexpr std::array amount_members{&Amounts::gpu_millis, &Amounts::joules, &Amounts::ops_low,
                                    &Amounts::ops_high, &Amounts::ops_peak};

UnixMillis interval_start(UnixMillis time, Millis step) {
  return {time.value / step.value * step.value};
}

UnixMillis oldest_interval(UnixMillis now, Millis step) {
  return interval_start({now.value - intervals_kept * step.value}, step);
}

void put_series(cbor::Writer& writer, const std::map<UnixMillis, Amounts>& series) {
  writer.open_array(series.size());
  for (const auto& [start, amounts] : series) {
    writer.open_array(1 + amount_members.size());
    writer.put_integer(start.value);
    for (const auto member : amount_members)
      writer.put_unsigned(amounts.*member);
  }
}

Result<void> read_series(cbor::Reader& reader, std::map<UnixMillis, Amounts>& series) {
  // Intervals lie ahead if the clock was set back, so there can be more than `intervals_kept`.
  constexpr std::size_t stored_max = 100'000;
  DAYMARK_TRY(const std::size_t count, reader.enter_array(stored_max));
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_CHECK(reader.enter_array_of(1 + amount_members.size()));
    DAYMARK_TRY(const std::int64_t start, reader.read_integer());
    for (const auto member : amount_members) {
      DAYMARK_TRY(series[{start}].*member, reader.read_unsigned());
    }
  }
  return ok();
}

}  // namespace

void History::add(UnixMillis start, UnixMillis end, const Amounts& amounts) {
  // The differences of these rounded parts add up to the whole.
  const auto part_until = [&](UnixMillis time, std::uint64_t whole) {
    const auto elapsed = static_cast<double>((std::clamp(time, start, end) - start).value);
    return static_cast<std::uint64_t>(static_cast<double>(whole) * elapsed /
                                      static_cast<double>((end - start).value));
  };
  for (std::size_t i = 0; i < series.size(); ++i) {
    const Millis step = history_steps[i];
    const UnixMillis first = std::max(interval_start(start, step), oldest_interval(end, step));
    for (UnixMillis at = first; at < end; at = at + step) {
      Amounts& sum = series[i][at];
      for (const auto member : amount_members)
        sum.*member += part_until(at + step, amounts.*member) - part_until(at, amounts.*member);
    }
  }
}

void History::prune(UnixMillis now) {
  for (std::size_t i = 0; i < series.size(); ++i) {
    const auto kept = series[i].lower_bound(oldest_interval(now, history_steps[i]));
    series[i].erase(series[i].begin(), kept);
  }
}

std::vector<Byte> print_history(const History& history) {
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(1 + history.series.size());
    writer.put_integer(history.complete_until.value);
    for (const auto& series : history.series)
      put_series(writer, series);
  });
}

Result<History> parse_history(ByteView stored) {
  cbor::Reader reader(stored);
  History out;
  DAYMARK_CHECK(reader.enter_array_of(1 + out.series.size()));
  DAYMARK_TRY(out.complete_until.value, reader.read_integer());
  for (auto& series : out.series)
    DAYMARK_CHECK(read_series(reader, series));
  return out;
}

namespace {

constexpr auto tally_layout = cbor::layout<Tally>(
    cbor::items(13), DAYMARK_MEMBER(Tally, received), DAYMARK_MEMBER(Tally, counted_until),
    DAYMARK_MEMBER(Tally, totals.ops_low.value), DAYMARK_MEMBER(Tally, totals.ops_high.value),
    DAYMARK_MEMBER(Tally, totals.joules.value), DAYMARK_MEMBER(Tally, totals.chip_millis.value),
    DAYMARK_MEMBER(Tally, licence_chain), DAYMARK_MEMBER(Tally, lease.not_before),
    DAYMARK_MEMBER(Tally, lease.not_after), DAYMARK_MEMBER(Tally, lease.allowance.value),
    DAYMARK_MEMBER(Tally, lease.used.value), DAYMARK_MEMBER(Tally, is_charged),
    DAYMARK_MEMBER(Tally, is_upper_bound));

std::uint64_t ops_at_rate(double per_second, Millis span) {
  return static_cast<std::uint64_t>(per_second * static_cast<double>(span.value) / 1000);
}

ledger::Sums growth_of(const ledger::Sums& before, const ledger::Sums& after) {
  const auto rise = [](auto from, auto to) { return to.value - std::min(from.value, to.value); };
  return {{rise(before.ops_low, after.ops_low)},
          {rise(before.ops_high, after.ops_high)},
          {rise(before.joules, after.joules)},
          {rise(before.chip_millis, after.chip_millis)}};
}

/// Returns the time up to which the GPU's usage is now counted.
UnixMillis add_to_history(const Report& report, const ledger::Sums& added, UnixMillis start,
                          History& history) {
  constexpr std::uint64_t kilowatts_max = 20;
  constexpr Millis meter_delay_max = minutes(3);
  const std::uint64_t millis = added.chip_millis.value;
  if (std::cmp_greater(millis, days(3650).value) || added.joules.value > kilowatts_max * millis)
    return report.received;
  // Records last a minute and arrive a little late. Laid end to end, they leave no false gaps.
  const Millis metered{static_cast<std::int64_t>(millis)};
  const bool is_continuous =
      std::abs((report.received - (start + metered)).value) <= meter_delay_max.value;
  const UnixMillis end = is_continuous ? start + metered : report.received;
  if (millis == 0) return end;
  const std::uint64_t peak = ops_at_rate(report.peak_tera_ops, metered);
  // A backlog of records reaches back beyond the previous report.
  history.add(std::min(start, end + -metered), end,
              {millis, added.joules.value, std::min(added.ops_low.value, peak),
               std::min(added.ops_high.value, peak), peak});
  return end;
}

void follow_renewal(const Report& report, Tally& tally) {
  const governor::Attestation& claims = report.claims;
  const bool is_next =
      report.leaf &&
      claims.licence_chain == governor::chain_licence(tally.licence_chain, report.leaf_hash);
  tally.licence_chain = claims.licence_chain;
  const bool knows_validity = !tally.is_upper_bound || tally.lease.not_after != UnixMillis{};
  if (!is_next || !knows_validity) {
    // What earlier licences left over is unknown, so the next renewal assumes that it is nothing.
    tally.lease = {};
    tally.lease.not_before = report.leaf ? report.leaf->not_before : UnixMillis{};
    tally.lease.not_after = report.leaf ? report.leaf->not_after : UnixMillis{};
    tally.is_upper_bound = true;
    return;
  }
  TeraOps overdraft_max = tally.lease.used;
  if (report.peak_tera_ops > 0) {
    overdraft_max.value = ops_at_rate(std::ceil(report.peak_tera_ops), report.grace);
  }
  governor::Lease& lease = tally.lease;
  const auto has_more_than_leaf = [&] {
    return !lease.is_used_up() &&
           lease.allowance.value - lease.used.value > report.leaf->allowance.value;
  };
  const bool had_more = has_more_than_leaf();
  governor::prolong(lease, *report.leaf, claims.clock,
                    tally.is_upper_bound ? TeraOps{} : overdraft_max);
  if (!report.caps_allowance || !has_more_than_leaf()) return;
  lease.allowance.value = lease.used.value + report.leaf->allowance.value;
  // The GPU keeps a larger allowance until the earlier licence ends, which the tally does not know.
  if (had_more) tally.is_upper_bound = true;
}

/// A host attests as soon as its GPU's licence or state changes, so the work since the last report
/// was done under the previous ones.
void follow_lease(const Report& report, const ledger::Sums& added, Tally& tally) {
  using enum governor::Standing;
  const governor::Attestation& claims = report.claims;
  governor::Lease& lease = tally.lease;
  const bool was_charged = tally.is_charged;
  if (was_charged) lease.used.value += added.ops_high.value;
  if (claims.licence_chain != tally.licence_chain) follow_renewal(report, tally);
  if (claims.standing != suspended) {
    tally.is_charged =
        claims.standing == licensed || claims.standing == grace || claims.standing == lapsed;
  }
  // The limits began at an unknown time while the GPU was out of contact. All of that work is
  // charged, which matters only if it is more than 1 % of the allowance.
  if (tally.is_charged && !was_charged && report.received - tally.received > report_gap_max) {
    lease.used.value += added.ops_high.value;
    if (added.ops_high.value > lease.allowance.value / 100) tally.is_upper_bound = true;
  }
  if (claims.reason == errc::gov_allowance) lease.used = std::max(lease.used, lease.allowance);
}

}  // namespace

void count_report(const Report& report, Tally& tally, History& history) {
  const ledger::Sums added = growth_of(tally.totals, report.claims.ledger.totals);
  tally.counted_until = tally.received == UnixMillis{}
                            ? report.received
                            : add_to_history(report, added, tally.counted_until, history);
  follow_lease(report, added, tally);
  tally.received = report.received;
  tally.totals = report.claims.ledger.totals;
}

std::vector<Byte> print_tally(const Tally& tally) {
  return cbor::encode([&](cbor::Writer& writer) { cbor::put_layout(writer, tally_layout, tally); });
}

Result<Tally> parse_tally(ByteView stored) {
  cbor::Reader reader(stored);
  Tally out;
  DAYMARK_CHECK(cbor::read_layout(reader, tally_layout, out));
  return out;
}

}  // namespace daymark::authority::metering
