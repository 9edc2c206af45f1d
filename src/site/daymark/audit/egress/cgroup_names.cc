#include "daymark/audit/egress/cgroup_names.h"

#include <filesystem>
#include <fstream>
#include <sstream>

#include <sys/stat.h>

#include "daymark/audit/egress/shown_name.h"
#include "daymark/egress/record.h"

namespace daymark::egress {

namespace {

namespace fs = std::filesystem;

/// The maximum size of the cache.
constexpr std::size_t groups_max = 65'536;

/// A cgroup's ID is the inode number of its directory.
std::uint64_t inode_of(const std::string& folder) {
  struct stat out{};
  return ::stat(folder.c_str(), &out) == 0 ? out.st_ino : 0;
}

}  // namespace

std::string find_group_root(const std::string& mounts) {
  std::ifstream file(mounts);
  for (std::string line; std::getline(file, line);) {
    std::istringstream words(line);
    std::string source;
    std::string target;
    std::string type;
    words >> source >> target >> type;
    if (type == "cgroup2") return target;
  }
  return {};
}

void CgroupNames::search() {
  may_search_ = false;
  if (names_.size() >= groups_max) names_.clear();
  names_.insert_or_assign(inode_of(root_), "/");
  std::error_code problem;
  for (fs::recursive_directory_iterator at(root_, problem), end; !problem && at != end;
       at.increment(problem)) {
    std::error_code gone;
    if (!at->is_directory(gone) || names_.size() >= groups_max) continue;
    const std::string path = at->path().string();
    names_.insert_or_assign(inode_of(path),
                            shown_name(path.substr(root_.size()), egress::unit_size_max));
  }
}

std::string CgroupNames::name_of(std::uint64_t id) {
  auto found = names_.find(id);
  if (found == names_.end() && may_search_) {
    search();
    found = names_.try_emplace(id).first;  // Cache the miss, because IDs are not reused.
  }
  return found == names_.end() ? std::string() : found->second;
}

}  // namespace daymark::egress
