// Protects the files that an output option names by mistake.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "daymark/inventory/stocktake/record.h"

namespace daymark::stocktake {

/// Tells the user that the old content of `file` is now in `copy`. It may be empty.
using CopyNotice = std::function<void(const std::string& file, const std::string& copy)>;

/// Checks that writing to `file` would replace no challenge, list, answer or record. An empty name
/// passes. Errors: errc::stocktake_overwrite.
[[nodiscard]] Outcome<void> check_not_stocktake_file(const std::string& file);

/// Writes a page or a CSV file. An existing file with a different first line is not earlier output
/// of the same kind, so it is kept as a numbered copy.
[[nodiscard]] Outcome<void> write_output(const std::string& file, std::string_view content,
                                         const CopyNotice& notice);

/// Keeps an existing `file` as a numbered copy, unless it is a record of the same challenges.
[[nodiscard]] Outcome<void> keep_other_record(const std::string& file, const RecordHead& head,
                                              const CopyNotice& notice);

}  // namespace daymark::stocktake
