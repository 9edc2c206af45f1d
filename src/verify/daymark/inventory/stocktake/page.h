// The judgement of a stocktake as one page, on the screen and on paper.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// A self-contained HTML page that follows the reader's choice of light or dark: totals, what needs
/// attention with its reasons, a sample to inspect, what all this can't show, and the hosts. Names
/// that hosts and lists state are escaped. The same judgement gives the same bytes.
[[nodiscard]] std::string render_page(const StocktakeResult& judgement,
                                      Language language = Language::english);

}  // namespace daymark::stocktake
