// A usage proof contains usage records, with the proof that they are in the ledgers that their GPUs
// signed. It can be verified without any other file (PROTOCOL §10).
//
//   file   = [1, month, [chip…], [label…]]
//   chip   = [name, public key, attestation, parts]
//   parts  = bstr .cborseq (record / hidden)
//   record = bstr .cbor as in ledger/record.h
//   hidden = [records, hash, ops low, ops high, joules, chip ms]
//   label  = [job id, salt, name, user, account, partition]
//          / [extension id, seed, "", program, "", ""]
//
// The parts are the GPU's ledger from left to right: the records that are shown, and the fewest
// subtrees that contain the others. For each subtree, the file discloses the number of records and
// their sums, as a Merkle path in the ledger does.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/crypto/ports.h"
#include "daymark/usage/job_labels.h"
#include "daymark/usage/statement.h"
#include "daymark/usage/statement_month.h"

namespace daymark::usage {

/// All records of a GPU's ledger, with its attestation of that ledger.
struct AttestedRecords {
  ChipRecords chip;
  crypto::PublicKey key;
  std::vector<Byte> attestation;  ///< Of `chip.ledger`, signed by `key`.
  /// If the records begin in the middle of the ledger, this is the ledger before them, as
  /// SumTree::save writes it.
  std::vector<Byte> ledger_before = {};  // NOLINT(readability-redundant-member-init)
};

/// The records that a proof discloses.
struct ShownRecords {
  const AttestedRecords* from = nullptr;
  std::vector<std::size_t> places;  ///< Indices, in ascending order.
};

/// Returns the proof file. `month` is the month for which the records were selected, or empty.
/// Errors: errc::ledger_not_counted if a GPU's records are not those that it attested.
[[nodiscard]] Result<std::vector<Byte>> print_usage_proof(std::span<const ShownRecords> chips,
                                                          const std::string& month,
                                                          const JobLabels& labels);

/// A run of ledger records that is hidden between the shown ones.
struct HiddenRecords {
  std::size_t place = 0;  ///< The index of the next shown record.
  std::uint64_t count = 0;
};

/// What one chip's signature covers.
struct ProvenRecords {
  ChipRecords chip;  ///< It has only the shown records.
  ChipId id;
  Level level = Level::declared;  ///< The level of the GPU's signature.
  UnixMillis as_of;               ///< The attestation was made at this time or later.
  std::vector<HiddenRecords> hidden;

  /// True if no hidden record began in this month or, without a month, if none is hidden. This
  /// relies on the ledger being in chronological order.
  [[nodiscard]] bool is_complete(const std::optional<Month>& month) const;

  /// The GPU can add no more records that begin before this time.
  [[nodiscard]] UnixMillis covered_until() const;
};

struct UsageProof {
  std::string month;
  std::vector<ProvenRecords> chips;
  JobLabels labels;  ///< The name is signed. The other fields are signed if is_bound() is true.
};

/// The maximum file size, which is enough for fifteen million records.
inline constexpr std::size_t usage_proof_max = std::size_t{2} << 30U;

/// Verifies the whole file, in which each GPU may appear only once. The caller must compare the
/// chip IDs with those that it trusts. Errors: errc::usage_proof_form, errc::usage_proof_chip,
/// errc::usage_proof_order, errc::ledger_not_counted, errc::usage_proof_empty, and those of
/// governor::verify_attestation, parse_record and check_plausible.
[[nodiscard]] Result<UsageProof> verify_usage_proof(ByteView file);

/// Adds up the proven records into a statement, with the coverage of each GPU. Errors:
/// errc::ledger_overflow.
[[nodiscard]] Result<Statement> state_proof(const UsageProof& proof,
                                            const StatementOptions& options);

}  // namespace daymark::usage
