// Checkpoints of a chip's usage ledger, stored beside its records. A proof needs every record back
// to a checkpoint and forward to an attestation, so a lost record spoils only the days around it.
//
//   file       = CBOR sequence of checkpoints, oldest first
//   checkpoint = [start of the next record, saved ledger: bstr, attestation of that ledger: bstr]
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/disclosure/disclosure.h"

namespace daymark::usage {

struct LedgerCheckpoint {
  UnixMillis next_start;  ///< Records that begin at this time or later are not in `ledger`.
  std::vector<Byte> ledger;
  std::vector<Byte> attestation;
};

/// The file that belongs to a file of records.
[[nodiscard]] std::string checkpoint_file_of(const std::string& records_file);

/// Skips damaged checkpoints. A missing file has none. Errors: errc::file_not_read.
[[nodiscard]] Outcome<std::vector<LedgerCheckpoint>> read_checkpoints(const std::string& path);

/// Durable when it returns. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> append_checkpoint(const std::string& path,
                                              const LedgerCheckpoint& checkpoint);

/// Returns how many of `records`, which are in order of time, are not yet in the ledger `head`.
/// Returns nothing if the records since `from` do not lead to that ledger. An empty `from` is the
/// start of the ledger.
[[nodiscard]] std::optional<std::size_t> uncounted_records(
    const LedgerCheckpoint& from, std::span<const ledger::UsageRecord> records,
    const ledger::Head& head);

/// The unbroken series of records in `all`, in order of time, each with an attestation that covers
/// it. If no record is lost or changed, the one series is `all` itself.
[[nodiscard]] std::vector<AttestedRecords> provable_series(
    const AttestedRecords& all, std::span<const LedgerCheckpoint> checkpoints);

/// Whether the series holds every record that the chip counted in this month. `latest` is the
/// chip's ledger now.
[[nodiscard]] bool covers_month(const AttestedRecords& series, const std::optional<Month>& month,
                                const ledger::Head& latest);

}  // namespace daymark::usage
