#include "daymark/audit/egress/cgroup_names.h"

#include "daymark/base/text.h"
#include "daymark/egress/record.h"
#include "daymark/os/cgroup.h"

namespace daymark::egress {

void CgroupNames::search() {
  constexpr std::size_t cache_size_max = 65'536;
  may_search_ = false;
  if (names_.size() >= cache_size_max) names_.clear();
  for (const std::string& directory : os::cgroup_tree(root_, cache_size_max)) {
    const std::string path = directory == root_ ? "/" : directory.substr(root_.size());
    names_.insert_or_assign(os::cgroup_id(directory), sanitise(utf8_prefix(path, unit_size_max)));
  }
}

std::string CgroupNames::name_of(std::uint64_t id) {
  auto found = names_.find(id);
  if (found == names_.end() && may_search_) {
    search();
    found = names_.try_emplace(id).first;  // Cache a miss too, because IDs are not reused.
  }
  return found == names_.end() ? std::string() : found->second;
}

std::string find_group_root(const std::string& mounts) {
  return os::cgroup_mount(mounts);
}

}  // namespace daymark::egress
