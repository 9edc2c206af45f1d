// Formats an egress record as text, JSON or CSV.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/egress/record.h"

namespace daymark::egress {

/// Returns the whole record. Reasons and blind spots are described in `language`.
[[nodiscard]] std::string to_json(const SignedRecord& record, Language language);

/// Returns a summary with the largest flows, the gaps and the blind spots.
[[nodiscard]] std::string to_text(const SignedRecord& record, Language language);

/// Returns RFC 4180 CSV with a header line and one line per flow. Text that a spreadsheet would
/// treat as a formula is prefixed with an apostrophe.
[[nodiscard]] std::string to_csv(const Record& record);

/// Formats a size with decimal units, such as "1.2 GB".
[[nodiscard]] std::string bytes_in_words(std::uint64_t bytes);

}  // namespace daymark::egress
