// Prints a stocktake result as text, CSV or JSON. The HTML report is in page.h.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// Returns a short summary: the counts, the first entries that need attention, and the limitations.
[[nodiscard]] std::string to_text(const StocktakeResult& result,
                                  Language language = Language::english);

/// Returns RFC 4180 CSV with a header and one row per GPU. Text that a spreadsheet would treat as a
/// formula is prefixed with an apostrophe.
[[nodiscard]] std::string to_csv(const StocktakeResult& result,
                                 Language language = Language::english);

/// Returns one object (docs/spec/inventory.md), with each GPU and each host on its own line.
[[nodiscard]] std::string to_json(const StocktakeResult& result,
                                  Language language = Language::english);

/// Parses the output of to_json, but only the fields that a later comparison needs: each GPU's
/// serial, device, location, status and level. Errors: errc::stocktake_before.
[[nodiscard]] Result<StocktakeResult> parse_judgement(std::string_view text);

}  // namespace daymark::stocktake
