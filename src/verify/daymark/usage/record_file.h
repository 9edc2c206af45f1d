// Stores the usage records of one GPU in a file. A governor keeps only their sums, so the host must
// store the records in order to show the usage of each job.
//
// Each record is stored as a length byte and its encoding (ledger/record.h). The file reveals what
// ran when, so only its owner may read it.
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
  /// Creates the file if it is missing, and removes a record that a crash left unfinished. Errors:
  /// errc::file_not_read, errc::file_not_written.
  [[nodiscard]] static Outcome<RecordFile> open(std::string path);

  /// Appends an encoded record and syncs the file. After an error, the record is kept in memory and
  /// written with the next one. Errors: errc::file_not_written.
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

/// The largest file that is read. It is enough for one record per minute for 60 years.
inline constexpr std::size_t record_file_max = 4UL << 30;

/// Returns all complete records, or none if the file is missing. Errors: errc::file_not_read, and
/// those of ledger::parse_record.
[[nodiscard]] Outcome<std::vector<ledger::UsageRecord>> read_records(const std::string& path);

/// The same, but skips damaged parts of the file. Errors: errc::file_not_read.
[[nodiscard]] Outcome<std::vector<ledger::UsageRecord>> read_intact_records(
    const std::string& path);

/// The first `most` intact records that start within `time`. It finds them by bisection, so its
/// cost does not depend on the age of the ledger. Errors: errc::file_not_read.
[[nodiscard]] Outcome<std::vector<ledger::UsageRecord>> read_records_within(
    const std::string& path, const TimeRange& time, std::size_t most = SIZE_MAX);

}  // namespace daymark::usage
