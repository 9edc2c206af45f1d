// Undoes the typography that spreadsheets, web pages and input methods add to plain text.
#pragma once

#include <string>
#include <string_view>

namespace daymark {

/// Converts full-width characters, unusual spaces, dashes and the typographic apostrophe to ASCII,
/// and removes invisible marks. Everything else is kept, including bytes that are not valid UTF-8.
[[nodiscard]] std::string fold_width(std::string_view text);

}  // namespace daymark
