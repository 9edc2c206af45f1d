// A census for people, programs and spreadsheets.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/inventory/census/census.h"
#include "daymark/inventory/census/read_list.h"

namespace daymark::census {

/// The figures, and what asks for a look, at most `rows_most` accelerators.
[[nodiscard]] std::string to_text(const Census& census, std::size_t rows_most = 20);
/// All of it.
[[nodiscard]] std::string to_json(const Census& census);
/// One line an accelerator. What a spreadsheet would compute stays text.
[[nodiscard]] std::string to_csv(const Census& census);

/// A self-contained page that follows the reader's choice of light or dark: the figures beside what
/// fails by itself, and what asks for a look.
[[nodiscard]] std::string to_page(const Census& census, Language language = Language::english);

}  // namespace daymark::census
