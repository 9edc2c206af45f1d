// The words that people and tools write in a table in place of data. All readers share them.
#pragma once

#include <string_view>

namespace daymark {

/// The words for a sum, in lower case and separated by bars.
inline constexpr std::string_view total_words =
    "total|totals|subtotal|subtotals|sum|summe|gesamt|zwischensumme|合计|合計|总计|總計|小计|小計|"
    "共计|共計|総計|总|總|共|합계|총합|총계|소계|totale|totaal|razem|итого|Итого";

/// True for an empty cell, and for texts such as "N/A", "-", "[GPU is lost]" and "#REF!".
[[nodiscard]] bool is_missing_value(std::string_view cell);

/// True for the label of a row that is calculated from others, such as "Grand total:" or "Average".
[[nodiscard]] bool is_total_label(std::string_view cell);

}  // namespace daymark
