// Backs up an authority's directory while it runs, and checks that a backup is complete.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

/// What a valid directory contains.
struct FolderFacts {
  std::uint64_t orders = 0;
  std::uint64_t log_entries = 0;
  std::string log;  ///< origin
  /// The charter that it was checked with, followed by the amended ones.
  std::vector<std::vector<Byte>> charters = {};
};

/// Copies database, batches, requests, grants and log into the new folder `out`, which is there
/// whole or not at all. The log is copied last, so that it is never behind the database. Errors:
/// errc::file_exists, errc::file_not_read, errc::file_not_written, errc::store_*.
[[nodiscard]] Outcome<void> back_up(const std::string& folder, const std::string& out);

/// Records in an authority's directory that it was backed up. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> record_backup(const std::string& folder, UnixMillis time);

/// The time that record_backup recorded last. Empty if there is no readable record.
[[nodiscard]] std::optional<UnixMillis> last_backup(const std::string& folder);

/// Writes nothing into the folder, and needs room for a copy of it in the temporary directory.
/// Reads all of a folder that no authority serves from: the database, and the log under the keys of
/// `charter`, which must be as new as the newest head that anybody cosigned. Errors: errc::store_*,
/// errc::log_*, errc::folder_locked, errc::note_vkey where the charter names no log of this folder.
[[nodiscard]] Outcome<FolderFacts> check_folder(const std::string& folder,
                                                const order::Charter& charter);

}  // namespace daymark::authority
