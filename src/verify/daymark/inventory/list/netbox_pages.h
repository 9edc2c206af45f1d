// Checks that all pages of a NetBox API response were read, in one file or in several.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::census {

struct ParsedList;

struct PageItem {
  std::uint64_t identity = 0;             ///< A hash that is equal for two copies of the item.
  std::optional<std::size_t> entry = {};  ///< Its index in List::entries, unless it was skipped.
};

/// One page of an API response.
struct ResponsePage {
  std::string query;  ///< The URL of the request, without the parameters that select a page.
  std::uint64_t total =
      0;  ///< The number of items on all pages together, or 0 if it is not stated.
  bool is_last = true;
  std::vector<PageItem> items;
};

/// Fails unless the lists together have every item of each response. If a page break divides the
/// GPUs of a host, and some have no serial, they are moved into one list so that they add up.
/// Errors: errc::census_pages.
[[nodiscard]] Outcome<void> join_pages(std::span<ParsedList> lists);

}  // namespace daymark::census
