// Prints the changes that an amendment makes, for those who sign it (PROTOCOL §12.2).
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/order/charter_revision.h"

namespace daymark::cli {

/// One line for each difference between two charters.
[[nodiscard]] std::string changes_text(const std::vector<order::CharterDifference>& changes);
[[nodiscard]] nlohmann::ordered_json changes_json(
    const std::vector<order::CharterDifference>& changes);

/// The changes from `current` to `next`; empty if `next` is not a valid charter.
[[nodiscard]] std::vector<order::CharterDifference> changes_of(const order::Charter& current,
                                                               ByteView next);

}  // namespace daymark::cli
