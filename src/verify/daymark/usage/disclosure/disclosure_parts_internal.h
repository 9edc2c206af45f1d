// Parses a GPU's ledger in which some records are hidden, and computes its root.
#pragma once

#include <span>
#include <vector>

#include "daymark/ledger/sum_tree.h"

namespace daymark::usage::internal {

/// A subtree of which the file has only the root.
struct HiddenTree {
  std::uint64_t begin = 0;  ///< The index of its first record in the ledger.
  std::size_t shown = 0;    ///< The number of shown records before it.
  ledger::Head head;

  [[nodiscard]] std::uint64_t end() const { return begin + head.size.value; }
};

struct LedgerParts {
  std::vector<ledger::UsageRecord> records;
  std::vector<HiddenTree> hidden;
  std::uint64_t size = 0;  ///< The number of shown and hidden records.
};

/// Uses all processors for a large ledger. Errors: errc::usage_proof_form, errc::usage_proof_chip,
/// errc::usage_proof_order, those of parse_record and check_plausible.
[[nodiscard]] Result<LedgerParts> read_ledger_parts(ByteView sequence, const ChipId& chip);

/// Uses all processors for a large ledger. Errors: errc::usage_proof_form if a hidden subtree does
/// not align with the tree, errc::ledger_overflow.
[[nodiscard]] Result<ledger::Head> head_of_parts(const LedgerParts& parts);

/// Returns the root of the `count` records that start at `begin`, which must fill one subtree.
/// Errors: as above.
[[nodiscard]] Result<ledger::Head> head_of_subtree(const LedgerParts& parts, std::uint64_t begin,
                                                   std::uint64_t count);

}  // namespace daymark::usage::internal
