// The record of a stocktake: all that a stranger needs to judge it anew, offline.
//
//   record = ["daymark-stocktake-record-v1", how, [+ [challenge, list]], [* [name, answer]]]
//   how    = [as of ms, rehearsal, [* TPM key], judgement before as JSON, or null,
//             ? certificates of TPM makers as PEM]
//
// Files stand in it as they were. The list gives the salt away, so that everybody sees that it was
// fixed before the answers came. Which TPMs are known is the auditor's word; NVIDIA's root is the
// reader's own, and a rehearsal's root is never taken from a record.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/file_calls.h"
#include "daymark/base/units.h"

namespace daymark::stocktake {

/// Room for some hundred thousand accelerators.
inline constexpr std::size_t record_size_max = 2UL << 30;

/// A challenge and the auditor's list for it, as files.
struct ChallengeFiles {
  std::vector<Byte> challenge;
  std::vector<Byte> list;
};

struct RecordHead {
  UnixMillis as_of;
  bool rehearsal = false;
  std::vector<std::vector<Byte>> tpm_keys;
  std::string before;  ///< to_json of the judgement before; empty without one
  std::vector<ChallengeFiles> challenges;
  std::string tpm_authorities = {};  // NOLINT(readability-redundant-member-init)
};

struct Record {
  RecordHead head;
  /// Names of files and their contents; views into what was parsed.
  std::vector<std::pair<std::string, ByteView>> answers;
};

/// Form alone. Errors: errc::stocktake_record with the byte where it breaks.
[[nodiscard]] Result<Record> parse_record(ByteView file);

/// Whether a file begins as a record.
[[nodiscard]] bool is_record_file(ByteView file);

/// A file's name as it may be printed: "?" for what is no plain character, where any is none.
[[nodiscard]] std::string printable_name(std::string_view name);

/// Writes a record answer by answer, through little memory. The file is there once it is finished,
/// whole, and not at all before.
class RecordWriter {
 public:
  /// `calls` must outlive the writer.
  RecordWriter(FileCalls& calls, std::string path);
  RecordWriter(const RecordWriter&) = delete;
  RecordWriter& operator=(const RecordWriter&) = delete;
  RecordWriter(RecordWriter&&) = delete;
  RecordWriter& operator=(RecordWriter&&) = delete;
  ~RecordWriter();

  /// `answers` have to follow. Errors: errc::file_not_written, also of the next two.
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
