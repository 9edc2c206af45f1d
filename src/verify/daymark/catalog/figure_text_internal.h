// Formats the catalogue's numbers as text and as JSON.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "daymark/catalog/catalog.h"

namespace daymark::catalog {

/// Keeps four significant digits, or all digits before the point: "288.8", "124080".
[[nodiscard]] std::string short_number(double value);

/// The same, or "not known".
[[nodiscard]] std::string short_text(const Figure& figure);

/// Rounds to nine significant digits, which hides floating-point error. Unknown becomes null.
[[nodiscard]] nlohmann::ordered_json rounded_json(const Figure& figure);

}  // namespace daymark::catalog
