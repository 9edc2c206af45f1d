// What an import finds, for people, programs and spreadsheets.
#pragma once

#include <span>
#include <string>

#include "daymark/inventory/census/inventory.h"

namespace daymark::census {

/// How many there are, and the contradictions. Those that differ in the accelerator alone are told
/// once, with their number; at most `rows_most` lines of them.
[[nodiscard]] std::string to_text(const Inventory& inventory, std::span<const List> lists,
                                  std::size_t rows_most = 20);

/// Numbers and each contradiction, as one JSON object.
[[nodiscard]] std::string to_json(const Inventory& inventory, std::span<const List> lists);

/// One line an accelerator, with the places that name it. What a spreadsheet would compute stays
/// text.
[[nodiscard]] std::string to_csv(const Inventory& inventory, std::span<const List> lists);

}  // namespace daymark::census
