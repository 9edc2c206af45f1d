// The log's write-ahead journal. It has the groups of entries and the signed heads since the tiles
// were last made durable. Each record is durable when `add` returns.
//
//   journal/00000000000000000001   a segment: records, one after the other
//
//   group = "e" first-index(8) length(4) bundle(length) root(32)   root of the tree with the group
//   head  = "h" length(4) note(length)
//
// Nothing is appended to a segment after a failed write, so a crash can damage only its last
// record, which was never acknowledged. The first record of the next segment shows which tree it
// continues. Anything beyond that in an earlier segment was never acknowledged either.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/tlog/log_disk.h"
#include "daymark/tlog/merkle.h"

namespace daymark::tlog {

enum class RecordKind { group, head };

/// One record; views into the segment.
struct JournalRecord {
  RecordKind kind = RecordKind::group;
  LeafIndex first;        ///< of a group
  ByteView bundle;        ///< of a group: entries as in an entry bundle, however many
  Digest root{};          ///< of a group
  std::string_view note;  ///< of a head
};

/// Parses a segment up to its first incomplete record. The caller verifies each record's content by
/// its root or signature.
[[nodiscard]] std::vector<JournalRecord> parse_journal(ByteView segment);

[[nodiscard]] std::vector<Byte> group_record(LeafIndex first, ByteView bundle, const Digest& root);
[[nodiscard]] std::vector<Byte> head_record(std::string_view note);

/// Writes segments. Not thread-safe.
class Journal {
 public:
  /// Returns the paths of the existing segments, oldest first. Writing continues in a new segment.
  /// Errors: those of LogDisk::list.
  [[nodiscard]] Outcome<std::vector<std::string>> open(LogDisk& disk);

  /// Errors: errc::file_not_written; then a crash may or may not keep the record.
  [[nodiscard]] Outcome<void> add(LogDisk& disk, ByteView record);

  /// Removes every segment. One that cannot be removed is harmless, because its records are older
  /// than the stored checkpoint, and is tried again next time.
  void clear(LogDisk& disk);

  /// Bytes added since the last `clear`.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

 private:
  std::uint64_t number_ = 0;  ///< of the newest segment
  bool is_open_ = false;      ///< whether the newest segment takes records
  std::uint64_t bytes_ = 0;
  std::uint64_t segment_bytes_ = 0;
  std::vector<std::string> segments_;
};

}  // namespace daymark::tlog
