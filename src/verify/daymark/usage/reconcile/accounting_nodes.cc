#include <algorithm>
#include <ranges>
#include <set>

#include "daymark/base/text.h"
#include "daymark/usage/reconcile/accounting_nodes_internal.h"

namespace daymark::usage::internal {

namespace {

std::string short_host_name(std::string_view name) {
  return ascii_lower(name.substr(0, name.find('.')));
}

}  // namespace

SelectedNodes::SelectedNodes(std::vector<std::string> names) : names_(std::move(names)) {
  std::ranges::sort(names_);
  names_.erase(std::ranges::unique(names_).begin(), names_.end());
  for (std::size_t i = 0; i < names_.size(); ++i)
    by_short_name_.emplace(short_host_name(names_[i]), i);
}

std::vector<std::string_view> SelectedNodes::find_in(const HostList& hosts) const {
  std::vector<std::string_view> out;
  if (names_.size() <= hosts.size()) {
    out.assign(names_.begin(), names_.end());
  } else {
    std::set<std::size_t> candidates;
    for (const std::string& host : hosts.names()) {
      const auto [first, last] = by_short_name_.equal_range(short_host_name(host));
      const auto positions = std::views::values(std::ranges::subrange(first, last));
      candidates.insert(positions.begin(), positions.end());
    }
    for (const std::size_t i : candidates)
      out.emplace_back(names_[i]);
  }
  std::erase_if(out, [&](std::string_view name) { return !hosts.contains(name); });
  return out;
}

}  // namespace daymark::usage::internal
