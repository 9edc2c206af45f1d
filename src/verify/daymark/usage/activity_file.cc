#include "daymark/usage/activity_file.h"

#include <filesystem>
#include <optional>

#include "daymark/usage/append_internal.h"

namespace daymark::usage {

namespace {

constexpr std::size_t activity_entry_size = 24;

void put_activity_number(std::int64_t value, std::size_t size, std::vector<Byte>& out) {
  while (size-- > 0)
    out.push_back(static_cast<Byte>(static_cast<std::uint64_t>(value) >> (8 * size)));
}

/// A power failure can leave zeros, which are no valid entry.
std::optional<ActivityInterval> parse_activity_entry(ByteView entry) {
  if (entry.size() < activity_entry_size) return std::nullopt;
  const auto span_at = [&](std::size_t offset) {
    return Millis{get_big_endian<std::uint32_t>(entry.subspan(offset).first<4>())};
  };
  const UnixMillis start{
      static_cast<std::int64_t>(get_big_endian<std::uint64_t>(entry.first<8>()))};
  const Millis length = span_at(8);
  const Activity activity{span_at(12), span_at(16), span_at(20)};
  const bool is_valid = start.value > 0 && length.value > 0 && activity.known <= length &&
                        activity.busy <= activity.known && activity.idle <= activity.known;
  if (!is_valid) return std::nullopt;
  return ActivityInterval{{start, start + length}, activity};
}

/// The index of the first entry that starts at `time` or later.
Outcome<std::size_t> find_activity_entry(const FileParts& file, UnixMillis time) {
  std::size_t low = 0;
  std::size_t high = file.size() / activity_entry_size;
  while (low < high) {
    const std::size_t middle = low + ((high - low) / 2);
    std::optional<ActivityInterval> found;
    for (std::size_t at = middle; !found && at < high; ++at) {
      DAYMARK_TRY(const auto entry, file.read(at * activity_entry_size, activity_entry_size));
      found = parse_activity_entry(entry);
    }
    if (found && found->time.start < time) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

}  // namespace

std::string activity_file_of(const std::string& records_file) {
  return records_file + ".activity";
}

Outcome<void> append_activity(const std::string& path,
                              std::span<const ActivityInterval> intervals) {
  DAYMARK_TRY(const FileParts file, FileParts::open(path));
  const std::size_t whole = file.size() - (file.size() % activity_entry_size);
  if (std::error_code ignored; whole != file.size())
    std::filesystem::resize_file(path, whole, ignored);
  DAYMARK_TRY(const auto last,
              file.read(whole - std::min(whole, activity_entry_size), activity_entry_size));
  UnixMillis end = parse_activity_entry(last).value_or(ActivityInterval{}).time.end;
  std::vector<Byte> entries;
  for (const auto& [time, activity] : intervals) {
    if (time.start < end) continue;
    end = time.end;
    put_activity_number(time.start.value, 8, entries);
    for (const Millis span : {time.length(), activity.known, activity.busy, activity.idle})
      put_activity_number(span.value, 4, entries);
  }
  return append_to_file(path, entries, Durability::later);
}

Outcome<std::vector<ActivityInterval>> read_activity(const std::string& path,
                                                     const TimeRange& time) {
  DAYMARK_TRY(const FileParts file, FileParts::open(path));
  DAYMARK_TRY(std::size_t first, find_activity_entry(file, time.start));
  DAYMARK_TRY(const std::size_t end, find_activity_entry(file, time.end));
  if (first > 0) --first;
  std::vector<ActivityInterval> out;
  if (end <= first) return out;
  DAYMARK_TRY(const auto entries,
              file.read(first * activity_entry_size, (end - first) * activity_entry_size));
  for (std::size_t at = 0; at < entries.size(); at += activity_entry_size) {
    const auto entry = parse_activity_entry(ByteView(entries).subspan(at));
    if (!entry || entry->time.within(time).empty()) continue;
    if (out.empty() || out.back().time.end <= entry->time.start) out.push_back(*entry);
  }
  return out;
}

}  // namespace daymark::usage
