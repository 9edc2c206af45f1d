// The usage records of one chip in a file, as its governor counted them. A governor keeps only
// their sums: who wants to show what was used for which job keeps the records.
//
// The file holds each record's encoding (ledger/record.h) after a byte with its length. It says
// what ran when, so only its owner may read it.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/ledger/record.h"
#include "daymark/usage/gpu_time.h"

namespace daymark::usage {

/// One writer at a time. Not thread-safe.
class RecordFile {
 public:
  /// Makes the file if there is none; cuts off a record that a crash left unfinished. Errors:
  /// errc::file_not_read, errc::file_not_written.
  [[nodiscard]] static Outcome<RecordFile> open(std::string path);

  /// Adds an encoded record, on disk when it returns. After an error the record is kept in memory
  /// and written with the next one. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> append(ByteView record);

  /// Like append, but after an error the record is not kept.
  [[nodiscard]] Outcome<void> store(ByteView record);

  /// Removes the last record if it is this one. Errors: errc::file_not_read,
  /// errc::file_not_written.
  [[nodiscard]] Outcome<void> remove_last(ByteView record);

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  explicit RecordFile(std::string path) : path_(std::move(path)) {}

  std::string path_;
  std::vector<Byte> waiting_;
};

/// Largest file that is read: 60 years of a record a minute.
inline constexpr std::size_t record_file_max = 4UL << 30;

/// All whole records; none where there is no file. Errors: errc::file_not_read, those of
/// ledger::parse_record.
[[nodiscard]] Outcome<std::vector<ledger::UsageRecord>> read_records(const std::string& path);

/// The same, but damaged parts of the file are passed over. Errors: errc::file_not_read.
[[nodiscard]] Outcome<std::vector<ledger::UsageRecord>> read_intact_records(
    const std::string& path);

/// The first `most` intact records that start within `time`. It finds them by bisection, so its
/// cost does not depend on the age of the ledger. Errors: errc::file_not_read.
[[nodiscard]] Outcome<std::vector<ledger::UsageRecord>> read_records_within(
    const std::string& path, const TimeRange& time, std::size_t most = SIZE_MAX);

}  // namespace daymark::usage
