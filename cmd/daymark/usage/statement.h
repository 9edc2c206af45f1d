// What `daymark usage statement` and `daymark verify usage` share.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/usage/billing/statement.h"

namespace daymark::cli {

inline constexpr const char* prices_help =
    "Table with the columns model, price and currency: the price of a GPU hour for each model";

/// The columns of --by. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<std::vector<billing::Column>> statement_columns(
    const std::vector<std::string>& names);

/// Returns nothing if `file` is empty. Errors: those of read_text and PriceList::parse.
[[nodiscard]] Outcome<std::optional<billing::PriceList>> optional_prices(const std::string& file);

}  // namespace daymark::cli
