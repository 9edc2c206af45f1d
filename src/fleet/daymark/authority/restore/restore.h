// Restores an authority's directory from a backup, and catches up with its witnesses and mirrors.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/restore/record_recovery.h"
#include "daymark/authority/storage/backup.h"
#include "daymark/base/time.h"

namespace daymark::authority {

struct RestoreRequest {
  std::string directory;      ///< The authority's directory. It may be missing.
  std::string backup;         ///< May be `directory` itself, which is then caught up.
  std::vector<Byte> charter;  ///< The fleet's first charter.
  std::vector<LocalCosigner> local;
  std::vector<std::string> mirrors;  ///< More URLs or directories to fetch from.
  EntryOpener opener;
  /// Continue although some witnesses or mirrors of the charter in force do not respond.
  bool skip_unreachable = false;
  OpenLogSource open_source = open_log_source;
};

struct RestoreReport {
  std::uint64_t backup_entries = 0;  ///< The cosigned entries that the backup had.
  std::uint64_t log_entries = 0;
  /// If `records.sealed` is not empty, nothing was changed: a party must open those entries.
  RecoveredRecords records;
  std::vector<ChipId> new_chips;     ///< Enrolled after the backup.
  std::vector<std::string> skipped;  ///< Witnesses and mirrors that did not respond.
  /// True if the authority had signed entries that conflict with the cosigned log.
  bool discarded_uncosigned = false;
  std::string replaced;  ///< Where the previous directory is now, or empty if there was none.
};

/// Builds the new directory beside the old one and then exchanges them, so an error changes
/// nothing. It signs nothing and does not need the log's key. Errors: errc::folder_locked while the
/// authority runs; errc::log_behind if a cosigned entry cannot be fetched; the error of a witness
/// or mirror that does not respond; errc::log_forked; errc::store_*, errc::file_*.
[[nodiscard]] Outcome<RestoreReport> restore_authority(const RestoreRequest& request, Clock& clock);

/// The most entries that a witness or mirror has cosigned of the log in `directory`, for which
/// check_folder returned `facts`. Empty if none of them returned a checkpoint. Errors:
/// errc::log_forked if one has cosigned another history.
[[nodiscard]] Outcome<std::optional<std::uint64_t>> cosigned_entries(
    const std::string& directory, const FolderFacts& facts, std::vector<LocalCosigner> local);

}  // namespace daymark::authority
