// Numbers in a request's query, and lists in pages. Errors of all readers: errc::number_malformed.
#pragma once

#include "daymark/authority/routes/routes.h"

namespace daymark::authority {

[[nodiscard]] Outcome<std::uint64_t> number_in(std::string_view text, std::string_view name);
[[nodiscard]] Outcome<std::uint64_t> number_in(const RouteCall& call, std::string_view name,
                                               std::string_view otherwise = "0");

/// `limit` of the query, no more than `most`, which is also what holds where nobody asks.
[[nodiscard]] Outcome<std::uint64_t> limit_of(const RouteCall& call, std::uint64_t most);

/// The page that is asked for, longer by the one item that tells whether another page follows.
[[nodiscard]] Outcome<Page> page_of(const RouteCall& call);

/// Takes the item too many off the page; the cursor of the next page, if there is one.
template <class T>
std::string cut_page(const Page& page, std::vector<T>& items) {
  if (items.size() < page.limit) return {};
  items.pop_back();
  return std::to_string(page.after + items.size());
}

}  // namespace daymark::authority
