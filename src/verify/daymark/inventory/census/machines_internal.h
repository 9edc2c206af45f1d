// What lists say of the machines around accelerators.
#pragma once

#include "daymark/inventory/census/inventory.h"

namespace daymark::census::internal {

/// Whether only one of two statements can be true, however they are spelt.
[[nodiscard]] bool differ(Fact fact, std::string_view a, std::string_view b);

/// Gives accelerators the site, rack and status of their machine where nobody says theirs, and
/// compares how many a machine has with those that are named.
void join_machines(std::span<const List> lists, Inventory& out);

}  // namespace daymark::census::internal
