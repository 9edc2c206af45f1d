// Rebuilds the records of the orders, appeals and findings that are in the log but not in a backup.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/restore/log_recovery.h"
#include "daymark/authority/restore/sealed_entries.h"

namespace daymark::authority {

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

struct RecoveryParts {
  Records& records;
  OrderDesk& orders;  ///< Loaded from `records`.
  Cosigners& cosigners;
  const tlog::TiledStore& log;
  const EntryOpener& opener;
  TreeSize backed_up;  ///< The size of the newest cosigned head in `records`.
};

/// Not thread-safe. The parts must outlive it.
class RecordRecovery {
 public:
  explicit RecordRecovery(const RecoveryParts& parts) : parts_(parts) {}

  /// Records the entries that were appended since the last call. Errors: errc::order_charter if an
  /// entry follows an amendment that could not be proved; those of the records and the log.
  [[nodiscard]] Outcome<void> replay();

  [[nodiscard]] const RecoveredRecords& result() const { return result_; }

 private:
  using CheckProof = std::function<bool(const std::string& proof, const order::Charter& charter)>;

  [[nodiscard]] Outcome<void> replay_order(LeafIndex index, const std::vector<Byte>& entry);
  [[nodiscard]] Outcome<void> record_order(LeafIndex index, ByteView file, bool is_known);
  [[nodiscard]] Outcome<void> record_batch(const ParsedFile& parsed, const Publication& publication,
                                           bool is_known);
  [[nodiscard]] Outcome<void> replay_appeal(LeafIndex index, const std::vector<Byte>& entry);
  [[nodiscard]] Outcome<void> replay_finding(LeafIndex index, const std::vector<Byte>& entry);
  [[nodiscard]] std::string find_proof(LeafIndex index, const DatedCharter& dated,
                                       const CheckProof& check);
  [[nodiscard]] std::string find_proof_under_any_charter(LeafIndex index, const CheckProof& check);

  RecoveryParts parts_;
  LeafIndex next_;
  std::set<LeafIndex> known_findings_;
  RecoveredRecords result_;
};

}  // namespace daymark::authority
