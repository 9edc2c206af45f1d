// A record of what left a machine for people and programs.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/egress/record.h"

namespace daymark::egress {

/// Everything in it; reasons and limits in `language`.
[[nodiscard]] std::string to_json(const SignedRecord& record, Language language);

/// The largest flows, the gaps, and what was not seen.
[[nodiscard]] std::string to_text(const SignedRecord& record, Language language);

/// RFC 4180, a flow a line, with a line of names. Text that a spreadsheet would take for a formula
/// begins with an apostrophe.
[[nodiscard]] std::string to_csv(const Record& record);

/// "1.2 GB", in steps of 1000.
[[nodiscard]] std::string bytes_in_words(std::uint64_t bytes);

}  // namespace daymark::egress
