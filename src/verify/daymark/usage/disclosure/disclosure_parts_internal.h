// A chip's ledger of which some records are hidden: read from its parts, and its root computed.
#pragma once

#include <span>
#include <vector>

#include "daymark/ledger/sum_tree.h"

namespace daymark::usage::internal {

/// A subtree of which the file tells no more than its root.
struct HiddenTree {
  std::uint64_t begin = 0;  ///< the place of its first record in the ledger
  std::size_t shown = 0;    ///< records before it that are shown
  ledger::Head head;

  [[nodiscard]] std::uint64_t end() const { return begin + head.size.value; }
};

struct LedgerParts {
  std::vector<ledger::UsageRecord> records;
  std::vector<HiddenTree> hidden;
  std::uint64_t size = 0;  ///< records of both kinds
};

/// Uses all processors for a large ledger. Errors: errc::usage_proof_form, errc::usage_proof_chip,
/// errc::usage_proof_order, those of parse_record and check_plausible.
[[nodiscard]] Result<LedgerParts> read_ledger_parts(ByteView sequence, const ChipId& chip);

/// Uses all processors for a large ledger. Errors: errc::usage_proof_form where a hidden subtree
/// fits no place of the tree, errc::ledger_overflow.
[[nodiscard]] Result<ledger::Head> head_of_parts(const LedgerParts& parts);

/// The root of `count` records from `begin` on, which fill one subtree. Errors: as above.
[[nodiscard]] Result<ledger::Head> head_of_subtree(const LedgerParts& parts, std::uint64_t begin,
                                                   std::uint64_t count);

}  // namespace daymark::usage::internal
