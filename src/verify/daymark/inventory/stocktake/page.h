// Renders the result of a stocktake as an HTML page for screen and print.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// The page shows the totals, the GPUs that need attention and why, a sample to inspect, the limits
/// of the evidence, and the hosts. It is self-contained and follows the reader's light or dark
/// theme. Names from hosts and lists are escaped, and the output is deterministic.
[[nodiscard]] std::string render_page(const StocktakeResult& judgement,
                                      Language language = Language::english);

}  // namespace daymark::stocktake
