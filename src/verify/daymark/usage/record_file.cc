#include "daymark/usage/record_file.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/usage/append_internal.h"

namespace daymark::usage {

namespace {

namespace fs = std::filesystem;

/// The next record of `content` from `at` on, which moves behind it; empty where none is whole.
ByteView next_record(ByteView content, std::size_t& at) {
  if (at >= content.size()) return {};
  const std::size_t length = content[at];
  if (length == 0 || content.size() - at - 1 < length) return {};
  const ByteView out = content.subspan(at + 1, length);
  at += 1 + length;
  return out;
}

Outcome<std::vector<Byte>> content_of(const std::string& path) {
  std::error_code failed;
  if (!fs::exists(path, failed)) return std::vector<Byte>{};
  return read_file(path, record_file_max);
}

}  // namespace

Outcome<RecordFile> RecordFile::open(std::string path) {
  DAYMARK_TRY(const std::vector<Byte> content, content_of(path));
  std::size_t length = 0;
  while (!next_record(content, length).empty()) {
  }
  // More than one record's worth is damage in the middle; what follows it is still needed.
  if (length < content.size() && content.size() - length <= ledger::record_size_max) {
    std::error_code failed;
    fs::resize_file(path, length, failed);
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
    // A full disk may have taken a part.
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
  DAYMARK_TRY(const std::vector<Byte> content, content_of(path_));
  if (content.size() <= record.size() || !equal(ByteView(content).last(record.size()), record)) {
    return {};
  }
  std::error_code failed;
  fs::resize_file(path_, content.size() - record.size() - 1, failed);
  return failed ? refuse(errc::file_not_written, path_, failed.message()) : Outcome<void>{};
}

Outcome<std::vector<ledger::UsageRecord>> read_intact_records(const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> content, content_of(path));
  std::vector<ledger::UsageRecord> out;
  for (std::size_t at = 0; at < content.size();) {
    std::size_t next = at;
    const Result<ledger::UsageRecord> record = ledger::parse_record(next_record(content, next));
    if (record) out.push_back(*record);
    at = record ? next : at + 1;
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
