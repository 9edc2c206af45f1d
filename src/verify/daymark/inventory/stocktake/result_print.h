// A judgement for people, spreadsheets and programs; page.h has it as a page.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// A few lines: the counts, what needs attention (the first of it where it is much), and what all
/// this can't show.
[[nodiscard]] std::string to_text(const StocktakeResult& judgement,
                                  Language language = Language::english);

/// RFC 4180 with a line of names, one accelerator a line. Text that a spreadsheet would take for a
/// formula begins with an apostrophe.
[[nodiscard]] std::string to_csv(const StocktakeResult& judgement,
                                 Language language = Language::english);

/// One object (docs/spec/inventory.md), of which each accelerator and each host is a line.
[[nodiscard]] std::string to_json(const StocktakeResult& judgement,
                                  Language language = Language::english);

/// What to_json wrote, as far as a later judgement compares with it: each accelerator with serial,
/// device, place, standing and level. Errors: errc::stocktake_before.
[[nodiscard]] Result<StocktakeResult> parse_judgement(std::string_view text);

}  // namespace daymark::stocktake
