// Escapes untrusted text for a cell of a CSV file.
#pragma once

#include <string>
#include <string_view>

namespace daymark {

/// Quotes the text if RFC 4180 requires it or if it contains a semicolon. Text that looks like a
/// formula gets a leading apostrophe, because spreadsheets evaluate formulas even within quotes.
[[nodiscard]] std::string csv_cell(std::string_view text);

}  // namespace daymark
