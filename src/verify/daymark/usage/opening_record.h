// How a ledger records an emergency opening of the kernel gate: as a record without usage, whose
// length distinguishes it from a refused attempt. Its label has the details:
//
//   opened:2026-12-24T10:03:00Z 2026-12-24T10:33:00Z the authority is unreachable
#pragma once

#include <optional>
#include <string>

#include "daymark/base/units.h"
#include "daymark/ledger/record.h"
#include "daymark/usage/job_labels.h"

namespace daymark::usage {

struct RecordedOpening {
  UnixMillis from;
  UnixMillis until{};  ///< The stated end, or 0 if the record has no label.
  std::string user = {};
  std::string reason = {};
};

inline constexpr Millis opening_span{2};

[[nodiscard]] JobLabel opening_label(const RecordedOpening& opening, const ByteArray<16>& seed);

/// Returns nothing for any other label.
[[nodiscard]] std::optional<RecordedOpening> opening_of(const JobLabel& label);

/// This needs no label, so anyone who has the ledger can recognise an opening.
[[nodiscard]] bool is_opening(const ledger::UsageRecord& record);

}  // namespace daymark::usage
