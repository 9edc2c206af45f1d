// Calendar months in UTC, which are the periods of usage reports.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/units.h"

namespace daymark::usage {

struct Month {
  std::string name;  ///< "2026-12"
  UnixMillis begin;
  UnixMillis end;  ///< The start of the next month.

  [[nodiscard]] bool holds(UnixMillis time) const { return begin <= time && time < end; }
};

/// Returns the month that contains `time`, clamped to the years 1970 to 9999.
[[nodiscard]] Month month_of(UnixMillis time);

/// Returns nothing unless the text has the form "2026-12".
[[nodiscard]] std::optional<Month> month_named(std::string_view name);

}  // namespace daymark::usage
