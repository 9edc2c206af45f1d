// Usage records in one file, with the proof that the ledgers which their chips signed count them:
// for somebody who has nothing but the file (PROTOCOL §10).
//
//   file   = [1, month, [chip…], [label…]]
//   chip   = [name, public key, attestation, parts]
//   parts  = bstr .cborseq (record / hidden)
//   record = bstr .cbor as in ledger/record.h
//   hidden = [records, hash, ops low, ops high, joules, chip ms]
//   label  = [job id, salt, name, user, account, partition]
//          / [extension id, seed, "", program, "", ""]
//
// The parts are the chip's ledger from left to right: the records that are shown, and the fewest
// subtrees that hold the others. Of these it tells number and sums, as a path in the ledger does.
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

/// All records that a chip counted, and its word for it.
struct AttestedRecords {
  ChipRecords chip;
  crypto::PublicKey key;
  std::vector<Byte> attestation;  ///< by this key, of `chip.ledger`
  /// Where the records begin in the middle of the ledger: the ledger before them, as SumTree::save
  /// writes it.
  std::vector<Byte> ledger_before = {};  // NOLINT(readability-redundant-member-init)
};

/// Some of them.
struct ShownRecords {
  const AttestedRecords* from = nullptr;
  std::vector<std::size_t> places;  ///< ascending
};

/// The file. `month` says what the records were chosen for; empty: for no month. Errors:
/// errc::ledger_not_counted where the records of a chip are not those that it attested.
[[nodiscard]] Result<std::vector<Byte>> print_usage_proof(std::span<const ShownRecords> chips,
                                                          const std::string& month,
                                                          const JobLabels& labels);

/// Records that a chip counted between those that are shown.
struct HiddenRecords {
  std::size_t place = 0;  ///< of the shown record behind them
  std::uint64_t count = 0;
};

/// What one chip's signature covers.
struct ProvenRecords {
  ChipRecords chip;  ///< with the records that are shown alone
  ChipId id;
  Level level = Level::declared;  ///< of the chip's signature
  UnixMillis as_of;               ///< the attestation was made at this time or later
  std::vector<HiddenRecords> hidden;

  /// Whether no hidden record began in this month; without one, whether none is hidden. Rests on
  /// the order of time in which a chip counts.
  [[nodiscard]] bool is_complete(const std::optional<Month>& month) const;

  /// The chip can count no more records that begin before this time.
  [[nodiscard]] UnixMillis covered_until() const;
};

struct UsageProof {
  std::string month;
  std::vector<ProvenRecords> chips;
  JobLabels labels;  ///< The name is signed. The other fields are signed if is_bound() is true.
};

/// Largest file: fifteen million records.
inline constexpr std::size_t usage_proof_max = std::size_t{2} << 30U;

/// Verifies everything in the file, in which each chip stands once. Whose keys sign is the reader's
/// question: compare the ids. Errors: errc::usage_proof_form, errc::usage_proof_chip,
/// errc::usage_proof_order, errc::ledger_not_counted, errc::usage_proof_empty, those of
/// governor::verify_attestation, parse_record and check_plausible.
[[nodiscard]] Result<UsageProof> verify_usage_proof(ByteView file);

/// The lines that the proven records give, with what is shown of each chip. Errors:
/// errc::ledger_overflow.
[[nodiscard]] Result<Statement> state_proof(const UsageProof& proof,
                                            const StatementOptions& options);

}  // namespace daymark::usage
