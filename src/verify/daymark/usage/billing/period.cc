#include "daymark/usage/billing/period.h"

#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/errors.h"
#include "daymark/usage/statement_month.h"

namespace daymark::billing {

namespace {

constexpr Millis zone_offset_max = hours(15);
constexpr std::size_t date_length = 10;

/// Some zones change to summer time at midnight, so a day can begin at one o'clock.
Midnight midnight_of(Day date, const ZoneOffset& offset) {
  const UnixMillis local = range_of_day(date).start;
  UnixMillis time = local - zone_offset_max;
  while (time < local + zone_offset_max && time + offset(time) < local)
    time = time + minutes(15);
  return {time, offset(time)};
}

Result<Midnight> read_midnight(cbor::Reader& in) {
  Midnight out;
  DAYMARK_TRY(out.time.value, in.read_integer());
  DAYMARK_TRY(out.offset.value, in.read_integer());
  const bool is_valid = out.time >= range_of_day(1).start &&
                        out.time < range_of_day(day_max).start && out.offset >= -zone_offset_max &&
                        out.offset <= zone_offset_max &&
                        (out.time + out.offset).value % days(1).value <= hours(2).value;
  if (!is_valid) return fail(errc::cbor_range, no_field, in.offset());
  return out;
}

Day local_day_of(const Midnight& midnight) {
  return day_of(midnight.time + midnight.offset);
}

}  // namespace

std::string Period::date_of(std::size_t day) const {
  const Day date = local_day_of(midnights.front()) + static_cast<Day>(day);
  return to_rfc3339(range_of_day(date).start).substr(0, date_length);
}

Period period_of(const DateRange& dates, std::string zone, const ZoneOffset& offset) {
  Period out{std::move(zone), {}};
  for (Day date = dates.first; date <= dates.last + 1; ++date)
    out.midnights.push_back(midnight_of(date, offset));
  return out;
}

std::optional<DateRange> dates_named(std::string_view text) {
  if (const std::optional<usage::Month> month = usage::month_named(text))
    return DateRange{day_of(month->begin), day_of(month->end) - 1};
  const Result<UnixMillis> day = from_rfc3339(std::string(text) + "T00:00:00Z");
  if (text.size() != date_length || !day) return std::nullopt;
  return DateRange{day_of(*day), day_of(*day)};
}

std::vector<Byte> print_period(const Period& period) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(1 + (2 * period.midnights.size()));
    out.put_text(period.zone);
    for (const Midnight& midnight : period.midnights) {
      out.put_integer(midnight.time.value);
      out.put_integer(midnight.offset.value);
    }
  });
}

Result<Period> parse_period(ByteView encoded) {
  constexpr std::size_t zone_name_max = 64;
  cbor::Reader in(encoded);
  Period out;
  DAYMARK_TRY(const std::size_t items, in.enter_array(3 + (2 * period_days_max)));
  if (items < 5 || items % 2 == 0) return fail(errc::cbor_length);
  DAYMARK_TRY(out.zone, in.read_text(zone_name_max));
  if (!is_printable_ascii(out.zone) || out.zone.contains(' ')) return fail(errc::cbor_range);
  while (out.midnights.size() < items / 2) {
    DAYMARK_TRY(const Midnight next, read_midnight(in));
    const bool follows =
        out.midnights.empty() || (out.midnights.back().time < next.time &&
                                  local_day_of(next) == local_day_of(out.midnights.back()) + 1);
    if (!follows) return fail(errc::cbor_range, no_field, in.offset());
    out.midnights.push_back(next);
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

}  // namespace daymark::billing
