#include "daymark/usage/billing/summary.h"

#include <algorithm>
#include <array>
#include <limits>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/crypto/ports.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_errors.h"

namespace daymark::billing {
namespace {

constexpr std::string_view label_purpose = "daymark usage label v1";
constexpr std::array label_texts{&Label::job,       &Label::user,    &Label::account,
                                 &Label::partition, &Label::program, &Label::pod_namespace,
                                 &Label::workload};
constexpr std::size_t label_size = 1 + label_texts.size();

void put_label(const Label& label, cbor::Writer& out) {
  out.open_array(label_size + (label.from_first_step ? 1 : 0));
  out.put_bytes(label.salt);
  for (const auto text : label_texts)
    out.put_text(label.*text);
  if (label.from_first_step) out.put_bool(true);
}

Result<Label> read_label(cbor::Reader& in) {
  Label out;
  const bool has_flag = cbor::Reader(in).enter_array_of(label_size + 1).has_value();
  DAYMARK_CHECK(in.enter_array_of(label_size + (has_flag ? 1 : 0)));
  DAYMARK_TRY(out.salt, in.read_array_of_bytes<sizeof out.salt>());
  for (const auto text : label_texts) {
    DAYMARK_TRY(out.*text, in.read_text(label_text_max));
  }
  if (has_flag) {
    DAYMARK_TRY(out.from_first_step, in.read_bool());
  }
  return out;
}

}  // namespace

Label label_of(const JobId& job, const usage::JobLabels& labels) {
  const auto found = labels.find(job);
  usage::JobLabel known;
  known.name = to_hex(job.view());
  if (found != labels.end()) known = found->second;
  Label out{{},
            known.name,
            known.user,
            known.account,
            known.partition,
            known.program,
            known.pod_namespace,
            known.workload,
            known.from_first_step};
  for (const auto text : label_texts)
    out.*text = sanitise(utf8_prefix(out.*text, label_text_max));
  // A usage proof can show a job's ID without its label, so the salt needs the label's own secret.
  const std::array<ByteView, 2> secrets{job.view(), known.salt};
  std::ranges::copy_n(crypto::tagged_hash("daymark usage salt v1", secrets).begin(),
                      sizeof out.salt, out.salt.begin());
  return out;
}

std::vector<Byte> print_label(const Label& label) {
  return cbor::encode([&](cbor::Writer& out) { put_label(label, out); });
}

Digest label_hash(const Label& label) {
  return crypto::tagged_hash(label_purpose, print_label(label));
}

std::vector<Byte> print_labels(std::span<const Label> labels) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(labels.size());
    for (const Label& label : labels)
      put_label(label, out);
  });
}

Result<HashedLabels> parse_labels(ByteView encoded) {
  cbor::Reader in(encoded);
  DAYMARK_TRY(const std::size_t count, in.enter_array(labels_max));
  HashedLabels out;
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t start = in.offset();
    DAYMARK_TRY(out.labels.emplace_back(), read_label(in));
    out.hashes.push_back(
        crypto::tagged_hash(label_purpose, encoded.subspan(start, in.offset() - start)));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

namespace {

constexpr std::uint64_t summary_version = 1;
constexpr std::size_t shown_share_items = 10;
constexpr std::size_t hidden_share_items = 4;
constexpr std::size_t hour_shares_max = 16'384;

void put_span(Millis span, cbor::Writer& out) {
  out.put_unsigned(static_cast<std::uint64_t>(span.value));
}

Result<Millis> read_span(cbor::Reader& in, Millis most) {
  DAYMARK_TRY(const std::uint64_t value,
              in.read_unsigned_up_to(static_cast<std::uint64_t>(most.value)));
  return Millis{static_cast<std::int64_t>(value)};
}

/// A range is written as the time from `within.start` to its start, and its length.
void put_range(const TimeRange& range, UnixMillis from, cbor::Writer& out) {
  put_span(range.start - from, out);
  put_span(range.length(), out);
}

Result<TimeRange> read_range(cbor::Reader& in, const TimeRange& within) {
  DAYMARK_TRY(const Millis offset, read_span(in, within.length()));
  DAYMARK_TRY(const Millis length, read_span(in, within.length() - offset));
  if (length == Millis{}) return fail(errc::cbor_range, no_field, in.offset());
  return TimeRange{within.start + offset, within.start + offset + length};
}

/// The held and the known time are written as the difference from their maximum, which is usually
/// 0.
void put_share(const Share& share, UnixMillis hour, cbor::Writer& out) {
  const Use& use = share.use;
  out.open_array(share.hidden ? hidden_share_items : shown_share_items);
  put_range(share.time, hour, out);
  put_span(share.time.length() - use.held, out);
  if (share.hidden) return out.put_bytes(*share.hidden);
  for (const std::uint64_t number :
       {std::uint64_t{share.job}, use.joules, use.ops_low, use.ops_high})
    out.put_unsigned(number);
  for (const Millis span : {use.held - use.activity.known, use.activity.busy, use.activity.idle})
    put_span(span, out);
}

Result<Share> read_share(cbor::Reader& in, const TimeRange& hour, std::size_t labels) {
  Share out;
  Use& use = out.use;
  DAYMARK_TRY(const std::size_t items, in.enter_array(shown_share_items));
  if (items != shown_share_items && items != hidden_share_items)
    return fail(errc::cbor_length, no_field, in.offset());
  DAYMARK_TRY(out.time, read_range(in, hour));
  DAYMARK_TRY(const Millis unheld, read_span(in, out.time.length()));
  use.held = out.time.length() - unheld;
  if (items == hidden_share_items) {
    DAYMARK_TRY(out.hidden, in.read_array_of_bytes<sizeof(Digest)>());
    return out;
  }
  DAYMARK_TRY(out.job, cbor::read_as<std::uint32_t>(in, labels));
  for (std::uint64_t* const amount : {&use.joules, &use.ops_low, &use.ops_high}) {
    DAYMARK_TRY(*amount, in.read_unsigned_up_to(share_amount_max));
  }
  DAYMARK_TRY(const Millis unknown, read_span(in, use.held));
  use.activity.known = use.held - unknown;
  DAYMARK_TRY(use.activity.busy, read_span(in, use.activity.known));
  DAYMARK_TRY(use.activity.idle, read_span(in, use.activity.known));
  return out;
}

Result<Hour> read_hour(cbor::Reader& in, const TimeRange& time, std::size_t labels) {
  Hour out;
  DAYMARK_TRY(const cbor::Type type, in.peek());
  if (type == cbor::Type::bytes) {
    DAYMARK_TRY(out.hidden, in.read_array_of_bytes<sizeof(Digest)>());
    return out;
  }
  DAYMARK_TRY(const std::size_t count, in.enter_array(hour_shares_max));
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(out.shares.emplace_back(), read_share(in, time, labels));
  }
  return out;
}

/// Writes `size` big-endian bytes at `to`, and returns what follows them.
Byte* put_hashed_number(std::uint64_t value, std::size_t size, Byte* to) {
  while (size-- > 0)
    *to++ = static_cast<Byte>(value >> (8 * size));
  return to;
}

Byte* put_hashed_span(Millis span, Byte* to) {
  return put_hashed_number(static_cast<std::uint64_t>(span.value), 4, to);
}

Result<void> check_hour(const SummaryHead& head, const Hour& hour, const TimeRange& time) {
  Millis filled;
  UnixMillis done = time.start;
  for (auto share = hour.shares.begin(); share != hour.shares.end();) {
    const TimeRange range = share->time;
    if (range.start < done) return fail(errc::usage_proof_order);
    Millis held;
    for (; share != hour.shares.end() && share->time == range; ++share)
      held = held + share->use.held;
    if (held != range.length() || head.metered_within(range) != held)
      return fail(errc::ledger_chip_time);
    filled = filled + held;
    done = range.end;
  }
  return filled == head.metered_within(time) ? ok() : fail(errc::ledger_chip_time);
}

}  // namespace

void Use::add(const Use& more) {
  const auto plus = [](std::uint64_t a, std::uint64_t b) {
    return a + std::min(b, std::numeric_limits<std::uint64_t>::max() - a);
  };
  held = held + more.held;
  joules = plus(joules, more.joules);
  ops_low = plus(ops_low, more.ops_low);
  ops_high = plus(ops_high, more.ops_high);
  activity.add(more.activity);
}

Use prorate(const Use& use, const TimeRange& whole, const TimeRange& part) {
  if (part == whole) return use;
  const std::uint64_t held =
      usage::prorate(static_cast<std::uint64_t>(use.held.value), whole, part);
  return {Millis{static_cast<std::int64_t>(held)}, usage::prorate(use.joules, whole, part),
          usage::prorate(use.ops_low, whole, part), usage::prorate(use.ops_high, whole, part),
          usage::prorate(use.activity, whole, part)};
}

Millis length_within(std::span<const TimeRange> ranges, const TimeRange& range) {
  Millis out;
  for (auto one = std::ranges::upper_bound(ranges, range.start, {}, &TimeRange::end);
       one != ranges.end() && one->start < range.end; ++one)
    out = out + one->within(range).length();
  return out;
}

Millis SummaryHead::metered_within(const TimeRange& range) const {
  return length_within(metered, range);
}

std::vector<Byte> print_head(const SummaryHead& head) {
  return cbor::encode([&](cbor::Writer& out) {
    UnixMillis done = range_of_day(head.day).start;
    out.open_array(8);
    out.put_unsigned(summary_version);
    out.put_bytes(head.chip.view());
    out.put_integer(head.day);
    put_span(head.until - done, out);
    put_span(head.previous_until - UnixMillis{}, out);
    out.put_bytes(head.previous);
    out.open_array(2 * head.metered.size());
    for (const TimeRange& range : head.metered)
      put_range(range, std::exchange(done, range.end), out);
    out.put_bytes(head.hours);
  });
}

Digest head_hash(ByteView encoded) {
  return crypto::tagged_hash("daymark usage day v1", encoded);
}

Result<HashedHead> parse_head(ByteView encoded) {
  cbor::Reader in(encoded);
  SummaryHead out;
  DAYMARK_CHECK(in.enter_array_of(8));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  if (version != summary_version) return fail(errc::ledger_version);
  DAYMARK_TRY(out.chip.bytes, in.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.day, cbor::read_as<Day>(in, day_max));
  UnixMillis done = range_of_day(out.day).start;
  DAYMARK_TRY(const Millis until, read_span(in, days(1)));
  out.until = done + until;
  DAYMARK_TRY(const Millis previous_until, read_span(in, days(out.day)));
  out.previous_until = UnixMillis{} + previous_until;
  DAYMARK_TRY(out.previous, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_TRY(const std::size_t numbers, in.enter_array(2 * metered_ranges_max));
  if (numbers % 2 != 0) return fail(errc::cbor_length, no_field, in.offset());
  for (std::size_t i = 0; i < numbers / 2; ++i) {
    DAYMARK_TRY(out.metered.emplace_back(), read_range(in, {done, out.until}));
    done = out.metered.back().end;
  }
  DAYMARK_TRY(out.hours, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_CHECK(in.expect_end());
  return HashedHead{std::move(out), head_hash(encoded)};
}

std::vector<Byte> print_hours(const Hours& hours, Day day) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(hours.size());
    for (std::size_t i = 0; i < hours.size(); ++i) {
      const Hour& hour = hours.at(i);
      hour.hidden ? out.put_bytes(*hour.hidden) : out.open_array(hour.shares.size());
      for (const Share& share : hour.shares)
        put_share(share, range_of_hour(day, i).start, out);
    }
  });
}

Result<Hours> parse_hours(ByteView encoded, Day day, std::size_t labels) {
  cbor::Reader in(encoded);
  Hours out;
  DAYMARK_CHECK(in.enter_array_of(out.size()));
  for (std::size_t i = 0; i < out.size(); ++i) {
    DAYMARK_TRY(out.at(i), read_hour(in, range_of_hour(day, i), labels));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_summary(const Summary& summary) {
  const std::array parts{print_head(summary.head), print_labels(summary.labels),
                         print_hours(summary.hours, summary.head.day)};
  return cbor::encode([&](cbor::Writer& out) { cbor::put_byte_strings(out, parts); });
}

Result<Summary> parse_summary(ByteView encoded) {
  cbor::Reader in(encoded);
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_TRY(const ByteView head_bytes, in.read_bytes(1, encoded.size()));
  DAYMARK_TRY(const ByteView label_bytes, in.read_bytes(1, encoded.size()));
  DAYMARK_TRY(const ByteView hour_bytes, in.read_bytes(1, encoded.size()));
  DAYMARK_CHECK(in.expect_end());
  DAYMARK_TRY(HashedHead head, parse_head(head_bytes));
  DAYMARK_TRY(HashedLabels labels, parse_labels(label_bytes));
  DAYMARK_TRY(Hours hours, parse_hours(hour_bytes, head.head.day, labels.labels.size()));
  DAYMARK_CHECK(check_hours(head.head, hours, labels.hashes));
  return Summary{std::move(head.head), std::move(labels.labels), std::move(hours)};
}

Digest share_hash(const Share& share, std::span<const Digest> labels) {
  if (share.hidden) return *share.hidden;
  const Use& use = share.use;
  ByteArray<sizeof(Digest) + 36> bytes{};
  if (share.job != 0) std::ranges::copy(labels[share.job - 1], bytes.begin());
  Byte* to = bytes.data() + sizeof(Digest);
  for (const std::uint64_t amount : {use.joules, use.ops_low, use.ops_high})
    to = put_hashed_number(amount, 8, to);
  for (const Millis span : {use.activity.known, use.activity.busy, use.activity.idle})
    to = put_hashed_span(span, to);
  return crypto::tagged_hash("daymark usage share v1", bytes);
}

Digest hour_hash(const Hour& hour, std::span<const Digest> labels) {
  if (hour.hidden) return *hour.hidden;
  std::vector<Byte> bytes(hour.shares.size() * (12 + sizeof(Digest)));
  Byte* to = bytes.data();
  for (const Share& share : hour.shares) {
    const Millis start{share.time.start.value % hours(1).value};
    for (const Millis span : {start, share.time.length(), share.use.held})
      to = put_hashed_span(span, to);
    to = std::ranges::copy(share_hash(share, labels), to).out;
  }
  return crypto::tagged_hash("daymark usage hour v1", bytes);
}

Digest hours_hash(const Hours& hours, std::span<const Digest> labels) {
  ByteArray<hours_per_day * sizeof(Digest)> bytes{};
  Byte* to = bytes.data();
  for (const Hour& hour : hours)
    to = std::ranges::copy(hour_hash(hour, labels), to).out;
  return crypto::tagged_hash("daymark usage hours v1", bytes);
}

Result<void> check_hours(const SummaryHead& head, const Hours& hours,
                         std::span<const Digest> labels) {
  if (hours_hash(hours, labels) != head.hours) return fail(errc::ledger_not_counted);
  for (std::size_t i = 0; i < hours.size(); ++i) {
    if (!hours.at(i).hidden)
      DAYMARK_CHECK(check_hour(head, hours.at(i), range_of_hour(head.day, i)));
  }
  return ok();
}

}  // namespace daymark::billing
