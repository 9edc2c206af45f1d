// Checks that cells of several tables share.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "daymark/base/input/named_table.h"
#include "daymark/geo/lat_lon.h"

namespace daymark::locate {

/// No control characters, at most `most` bytes.
[[nodiscard]] bool is_plain_text(std::string_view text, std::size_t most);

/// A decimal number without exponent that fills `text`.
[[nodiscard]] std::optional<double> decimal(std::string_view text);

/// The place that two columns of degrees name. Errors: errc::place_malformed.
[[nodiscard]] Outcome<geo::LatLon> place_in(const NamedTable& table, std::size_t latitude,
                                            std::size_t longitude);

/// Whether the cell says that nothing answered: it is empty, -1, or a word for it.
[[nodiscard]] bool is_unanswered(std::string_view cell);

}  // namespace daymark::locate
