// Restores an authority's directory from a backup, and catches up with its witnesses and mirrors.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/restore/log_recovery.h"
#include "daymark/authority/storage/backup.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"

namespace daymark::authority {

// The log contains orders and findings only in sealed form (PROTOCOL §8), so restoring them needs
// a party. The party either lends its key or opens the entries on its own machine.

/// The files of sealed and of opened entries are both a CBOR array of byte strings.
[[nodiscard]] std::vector<Byte> print_entry_file(const LogEntries& entries);
/// Errors: errc::cbor_*.
[[nodiscard]] Result<LogEntries> parse_entry_file(ByteView file);

/// Turns log entries back into order files and finding files.
class EntryOpener {
 public:
  void add_key(const crypto::ExchangeSecretKey& key) { keys_.push_back(key); }

  /// Adds a result of open() from another machine. Its content is checked against its commitment.
  /// Errors: those of parse_order_file.
  [[nodiscard]] Result<void> add_opened(ByteView file);

  /// Empty if no key fits and the entry was not opened elsewhere.
  [[nodiscard]] std::optional<std::vector<Byte>> open(ByteView entry) const;

 private:
  std::vector<crypto::ExchangeSecretKey> keys_;
  std::map<Digest, std::vector<Byte>> opened_;  ///< By the hash of the entry.
};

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

struct RecoveredRecords {
  std::map<std::string, std::uint64_t> counts;  ///< By kind of order, "appeal" or "finding".
  std::uint64_t lost_batches = 0;               ///< Licence batches whose leaves are gone.
  /// The indexes of entries for which no quorum of cosignatures was found.
  std::vector<std::uint64_t> unproven;
  /// The indexes of orders whose first proof is gone, so that their logged time is now later.
  std::vector<std::uint64_t> proven_later;
  /// The entries that could not be opened. If there are any, the records are incomplete.
  LogEntries sealed;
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
