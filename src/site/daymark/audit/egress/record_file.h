// The files of a recording: the record, which can be resumed, and the key that signs it.
#pragma once

#include <string>

#include "daymark/base/random.h"
#include "daymark/egress/record.h"

namespace daymark::egress {

/// Returns an empty record for this host. `cgroup` is empty for the whole machine.
[[nodiscard]] Record new_record(const std::string& cgroup, Millis duration);

/// Reads a record and verifies its signature. Errors: those of read_file and verify_record.
[[nodiscard]] Outcome<SignedRecord> read_record_file(const std::string& path);

/// Returns the record in `path`, so that an interruption shows as a gap, or `fresh` if the file
/// does not exist. Errors: those of read_record_file; errc::egress_other_key,
/// errc::egress_other_scope or errc::egress_finished if the record cannot be resumed.
[[nodiscard]] Outcome<Record> resume_record(const std::string& path, Record fresh,
                                            const crypto::PublicKey& key, UnixMillis now);

/// Returns the absolute directory of a record file. Errors: errc::file_not_written if it does not
/// exist, which would otherwise be noticed only after the recording has started.
[[nodiscard]] Outcome<std::string> record_directory(const std::string& path);

struct RecordKey {
  std::string file;
  bool is_new = false;
};

/// Returns DIRECTORY/egress.key. If it does not exist, it is created together with egress.pub.
[[nodiscard]] Outcome<RecordKey> ensure_record_key(const std::string& directory, Random& random);

}  // namespace daymark::egress
