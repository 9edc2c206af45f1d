#include "daymark/usage/record_file.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/usage/append_internal.h"

namespace daymark::usage {

namespace {

namespace fs = std::filesystem;

/// Returns the record at offset `at` and advances `at` past it. The result is empty if no complete
/// record follows.
ByteView next_record(ByteView content, std::size_t& at) {
  if (at >= content.size()) return {};
  const std::size_t length = content[at];
  if (length == 0 || content.size() - at - 1 < length) return {};
  const ByteView out = content.subspan(at + 1, length);
  at += 1 + length;
  return out;
}

Outcome<std::vector<Byte>> content_of(const std::string& path) {
  if (!path_exists(path)) return std::vector<Byte>{};
  return read_file(path, record_file_max);
}

/// Returns the next intact record and advances `at` past it. If there is none, `at` is left at the
/// first offset where an incomplete record could begin.
std::optional<ledger::UsageRecord> next_intact_record(ByteView content, std::size_t& at) {
  for (std::size_t from = at; from < content.size(); ++from) {
    std::size_t next = from;
    if (const auto record = ledger::parse_record(next_record(content, next))) {
      at = next;
      return *record;
    }
  }
  at = std::max(at, content.size() - std::min(content.size(), ledger::record_size_max));
  return std::nullopt;
}

constexpr std::size_t record_block_size = std::size_t{16} << 10U;

/// An offset before which all records start before `time`, and after which few do.
Outcome<std::size_t> record_offset_of(const FileParts& file, UnixMillis time) {
  std::size_t low = 0;
  for (std::size_t high = file.size(); high - low > record_block_size;) {
    const std::size_t middle = low + ((high - low) / 2);
    DAYMARK_TRY(const auto block, file.read(middle, record_block_size / 4));
    std::size_t at = 0;
    const auto record = next_intact_record(block, at);
    (record && record->start < time ? low : high) = middle;
  }
  return low;
}

}  // namespace

Outcome<RecordFile> RecordFile::open(std::string path) {
  DAYMARK_TRY(const FileParts file, FileParts::open(path));
  const std::size_t skipped = file.size() - std::min(file.size(), record_block_size);
  DAYMARK_TRY(const std::vector<Byte> content, file.read(skipped, record_block_size));
  std::size_t length = 0;
  if (skipped > 0 && !next_intact_record(content, length)) length = content.size();
  while (!next_record(content, length).empty()) {
  }
  // A remainder longer than one record means damage in the middle, and later records must be kept.
  if (length < content.size() && content.size() - length <= ledger::record_size_max) {
    std::error_code failed;
    fs::resize_file(path, skipped + length, failed);
    if (failed) return refuse(errc::file_not_written, path, failed.message());
  }
  DAYMARK_CHECK(append_to_file(path, {}));
  return RecordFile(std::move(path));
}

Outcome<void> RecordFile::append(ByteView record) {
  static_assert(ledger::record_size_max <= 255, "its length is a byte");
  waiting_.push_back(static_cast<Byte>(record.size()));
  waiting_.insert(waiting_.end(), record.begin(), record.end());
  std::error_code unknown;
  const std::uintmax_t before = fs::file_size(path_, unknown);
  Outcome<void> done = append_to_file(path_, waiting_);
  if (!done) {
    // A full disk may have left a partial write.
    std::error_code ignored;
    if (!unknown) fs::resize_file(path_, before, ignored);
    return done;
  }
  waiting_.clear();
  return {};
}

Outcome<void> RecordFile::store(ByteView record) {
  const std::size_t waited = waiting_.size();
  Outcome<void> done = append(record);
  if (!done) waiting_.resize(waited);
  return done;
}

Outcome<void> RecordFile::remove_last(ByteView record) {
  DAYMARK_TRY(const FileParts file, FileParts::open(path_));
  if (file.size() <= record.size()) return {};
  DAYMARK_TRY(const auto last, file.read(file.size() - record.size(), record.size()));
  if (!equal(last, record)) return {};
  std::error_code failed;
  fs::resize_file(path_, file.size() - record.size() - 1, failed);
  return failed ? refuse(errc::file_not_written, path_, failed.message()) : Outcome<void>{};
}

Outcome<std::vector<ledger::UsageRecord>> read_intact_records(const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> content, content_of(path));
  std::vector<ledger::UsageRecord> out;
  std::size_t at = 0;
  while (const auto record = next_intact_record(content, at))
    out.push_back(*record);
  return out;
}

Outcome<std::vector<ledger::UsageRecord>> read_records_within(const std::string& path,
                                                              const TimeRange& time,
                                                              std::size_t most) {
  DAYMARK_TRY(const FileParts file, FileParts::open(path));
  DAYMARK_TRY(std::size_t offset, record_offset_of(file, time.start));
  DAYMARK_TRY(const std::size_t end, record_offset_of(file, time.end));
  std::vector<ledger::UsageRecord> out;
  // One damaged date must not end the search, so it goes on to where the bisection found the end.
  for (bool is_done = false; !is_done;) {
    DAYMARK_TRY(const auto block, file.read(offset, 4 * record_block_size));
    std::size_t at = 0;
    bool is_beyond = false;
    while (const auto record = next_intact_record(block, at)) {
      is_beyond = record->start >= time.end;
      if (!is_beyond && record->start >= time.start && out.size() < most) out.push_back(*record);
    }
    offset += at;
    is_done =
        block.size() < 4 * record_block_size || out.size() == most || (is_beyond && offset > end);
  }
  return out;
}

Outcome<std::vector<ledger::UsageRecord>> read_records(const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> content, content_of(path));
  std::vector<ledger::UsageRecord> out;
  std::size_t at = 0;
  while (true) {
    const ByteView encoded = next_record(content, at);
    if (encoded.empty()) return out;
    DAYMARK_TRY(const ledger::UsageRecord record, about(ledger::parse_record(encoded), path));
    out.push_back(record);
  }
}

}  // namespace daymark::usage
