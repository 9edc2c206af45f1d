// The fitted constants that are built into the library.
#pragma once

#include <string_view>

namespace daymark::collective {

/// The text of data/catalog/losses.csv.
[[nodiscard]] std::string_view losses_table();

}  // namespace daymark::collective
