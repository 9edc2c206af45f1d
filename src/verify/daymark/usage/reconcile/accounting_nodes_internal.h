// Finds the nodes that are being compared in the NodeList of a job.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/input/host_list.h"

namespace daymark::usage::internal {

class SelectedNodes {
 public:
  explicit SelectedNodes(std::vector<std::string> names);

  /// Sorted, and without duplicates.
  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }

  /// Returns views of the names that HostList::contains() finds. It looks at no more names than the
  /// shorter of the two lists has, so a small job is cheap in a large cluster.
  [[nodiscard]] std::vector<std::string_view> find_in(const HostList& hosts) const;

 private:
  std::vector<std::string> names_;
  std::multimap<std::string, std::size_t> by_short_name_;  ///< Indices into names_.
};

}  // namespace daymark::usage::internal
