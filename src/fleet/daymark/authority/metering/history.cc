#include "daymark/authority/metering/history.h"

#include <algorithm>

#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"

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

}  // namespace daymark::authority::metering
