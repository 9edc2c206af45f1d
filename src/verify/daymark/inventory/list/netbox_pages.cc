#include "daymark/inventory/list/netbox_pages.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <unordered_set>

#include <fmt/format.h>

#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/read_list.h"

namespace daymark::census {

namespace {

/// The pages that answer one request.
struct PagedResponse {
  std::string_view file;
  std::unordered_set<std::uint64_t> items;
  bool has_last_page = false;
  /// The list that has the first entry of each host, and the line of that entry.
  std::unordered_map<std::string, std::pair<ParsedList*, std::uint64_t>> hosts;
};

using PagedResponses = std::map<std::pair<std::string_view, std::uint64_t>, PagedResponse>;

Outcome<void> check_all_pages(std::span<const ParsedList> lists, PagedResponses& responses) {
  for (const ParsedList& parsed : lists) {
    for (const ResponsePage& page : parsed.pages) {
      PagedResponse& response = responses[{page.query, page.total}];
      if (response.file.empty()) response.file = parsed.list.file;
      response.has_last_page = response.has_last_page || page.is_last;
      for (const PageItem& item : page.items)
        response.items.insert(item.identity);
    }
  }
  for (const auto& [request, response] : responses) {
    const std::size_t found = response.items.size();
    const std::uint64_t total = request.second;
    if (total > 0 ? found >= total : response.has_last_page) continue;
    return refuse(errc::census_pages, std::string(response.file),
                  fmt::format("{} of {}: the other pages are missing", found,
                              total > 0 ? std::to_string(total) : "an unknown number"));
  }
  return {};
}

/// Lists are merged as independent accounts of a host, so its counts in two lists don't add up.
void move_divided_hosts(ParsedList& parsed, PagedResponses& responses) {
  std::vector<Entry>& entries = parsed.list.entries;
  std::vector<bool> is_removed(entries.size());
  for (const ResponsePage& page : parsed.pages) {
    PagedResponse& response = responses.at({page.query, page.total});
    for (const PageItem& item : page.items) {
      // Without links, the page is a whole response, and another file with its count is unrelated.
      if (!item.entry || page.query.empty()) continue;
      Entry& entry = entries.at(*item.entry);
      const auto [first, line] =
          response.hosts.try_emplace(entry.facts[Fact::host], &parsed, entry.line).first->second;
      const bool is_new = response.items.erase(item.identity) > 0;
      if (first == &parsed) continue;
      is_removed[*item.entry] = true;
      entry.line = line;
      if (is_new) first->list.entries.push_back(std::move(entry));
    }
  }
  std::vector<Entry> kept;
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (!is_removed[i]) kept.push_back(std::move(entries[i]));
  entries = std::move(kept);
}

bool has_page_without_serials(const ParsedList& parsed) {
  return !parsed.pages.empty() && std::ranges::any_of(parsed.list.entries, [](const Entry& entry) {
    return entry.count > 0 && !entry.is_named();
  });
}

}  // namespace

Outcome<void> join_pages(std::span<ParsedList> lists) {
  PagedResponses responses;
  DAYMARK_CHECK(check_all_pages(lists, responses));
  if (lists.size() < 2 || std::ranges::none_of(lists, has_page_without_serials)) return {};
  for (ParsedList& parsed : lists)
    if (!parsed.pages.empty()) move_divided_hosts(parsed, responses);
  for (ParsedList& parsed : lists)
    parsed.pages.clear();
  return {};
}

}  // namespace daymark::census
