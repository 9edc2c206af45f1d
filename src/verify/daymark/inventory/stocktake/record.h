// The record of a stocktake, which contains everything that a third party needs to verify it again
// offline.
//
//   record = ["daymark-stocktake-record-v1", how, [+ [challenge, list]], [* [name, answer]]]
//   how    = [as of ms, simulation, [* TPM key], previous result as JSON or null,
//             ? certificates of TPM makers as PEM]
//
// The files are stored unchanged. The list discloses the salt, so anyone can check that it was
// fixed before the answers arrived. The reader has to trust the auditor's choice of known TPMs. The
// root certificate is never taken from a record, not even in a simulation.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/file_calls.h"
#include "daymark/base/units.h"

namespace daymark::stocktake {

/// This is enough for several hundred thousand GPUs.
inline constexpr std::size_t record_size_max = 2UL << 30;

/// The contents of a challenge file and of the auditor's list for it.
struct ChallengeFiles {
  std::vector<Byte> challenge;
  std::vector<Byte> list;
};

struct RecordHead {
  UnixMillis as_of;
  bool rehearsal = false;
  std::vector<std::vector<Byte>> tpm_keys;
  std::string before;  ///< The previous result (to_json), or empty.
  std::vector<ChallengeFiles> challenges;
  std::string tpm_authorities = {};  // NOLINT(readability-redundant-member-init)
};

struct Record {
  RecordHead head;
  /// File names and contents. The contents point into the parsed buffer.
  std::vector<std::pair<std::string, ByteView>> answers;
};

/// Checks only the format. Errors: errc::stocktake_record, with the offset of the bad byte.
[[nodiscard]] Result<Record> parse_record(ByteView file);

/// Returns the bytes that RecordWriter would write.
[[nodiscard]] std::vector<Byte> print_record(const Record& record);

/// True if the file begins like a record.
[[nodiscard]] bool is_record_file(ByteView file);

/// Returns a file name that is safe to print and short enough for a record.
[[nodiscard]] std::string printable_name(std::string_view name);

/// Writes a record one answer at a time, using little memory. The file appears atomically when
/// finish succeeds.
class RecordWriter {
 public:
  /// `calls` must outlive the writer.
  RecordWriter(FileCalls& calls, std::string path);
  RecordWriter(const RecordWriter&) = delete;
  RecordWriter& operator=(const RecordWriter&) = delete;
  RecordWriter(RecordWriter&&) = delete;
  RecordWriter& operator=(RecordWriter&&) = delete;
  ~RecordWriter();

  /// `answers` is the number of calls to add that must follow. All three methods can fail with
  /// errc::file_not_written.
  [[nodiscard]] Outcome<void> open(const RecordHead& head, std::size_t answers);
  [[nodiscard]] Outcome<void> add(const std::string& name, ByteView answer);
  [[nodiscard]] Outcome<void> finish();

 private:
  [[nodiscard]] std::unexpected<Failure> failed() const;

  FileCalls& calls_;
  std::string path_;
  std::string part_;
  int file_ = -1;
};

}  // namespace daymark::stocktake
