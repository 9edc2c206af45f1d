// Prints a merged inventory as text, JSON or CSV.
#pragma once

#include <span>
#include <string>

#include "daymark/inventory/census/inventory.h"

namespace daymark::census {

/// Prints the totals and at most `rows_most` lines of contradictions. Contradictions that differ
/// only in the GPU are printed once, with a count.
[[nodiscard]] std::string to_text(const Inventory& inventory, std::span<const List> lists,
                                  std::size_t rows_most = 20);

/// Prints the totals and every contradiction as one JSON object.
[[nodiscard]] std::string to_json(const Inventory& inventory, std::span<const List> lists);

/// Prints one row per GPU, with the files and lines that name it. Cells that look like formulas are
/// escaped.
[[nodiscard]] std::string to_csv(const Inventory& inventory, std::span<const List> lists);

}  // namespace daymark::census
