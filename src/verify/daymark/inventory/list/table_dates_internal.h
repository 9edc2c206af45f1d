// Recognises the dates in the column names, cells and headings of an inventory table.
#pragma once

#include <array>
#include <optional>
#include <string_view>

namespace daymark::census::internal {

/// True for "Month" or "Report date": a name which says that each row is the state on a date.
[[nodiscard]] bool names_period(std::string_view name);

/// True for "Delivery date" or "Purchased on": a text about something that happens to a GPU once.
[[nodiscard]] bool names_event(std::string_view text);

/// True for a cell such as "2026-03", "31.3.26", "Q1 2026" or "March", but not for a mere number.
[[nodiscard]] bool is_date_cell(std::string_view cell);

/// True for a text such as "Stock at 31 March 2026", unless it names an event.
[[nodiscard]] bool is_dated_heading(std::string_view text);

/// Returns year, month and day, or nullopt. `is_day_first` decides for a date such as 1/3/2026.
[[nodiscard]] std::optional<std::array<int, 3>> date_in_cell(std::string_view cell,
                                                             bool is_day_first);

}  // namespace daymark::census::internal
