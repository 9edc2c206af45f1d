#include "daymark/gate/kernel/cgroups.h"

#include "daymark/gate/kernel/errors.h"
#include "daymark/os/cgroup.h"

namespace daymark::kernel {

Outcome<GroupId> id_of_group(const std::string& directory) {
  if (!os::is_cgroup(directory)) return refuse(errc::enforce_group, directory);
  return GroupId{os::cgroup_id(directory)};
}

// Names from version 0.2.

Outcome<std::string> find_group(const std::string& named) {
  return os::find_cgroup(named);
}

Outcome<std::string> folder_of_group(GroupId group) {
  return os::cgroup_directory(group.value);
}

Outcome<void> freeze_group(const std::string& directory, Millis timeout) {
  return os::freeze_cgroup(directory, timeout);
}

Outcome<void> thaw_group(const std::string& directory) {
  return os::thaw_cgroup(directory);
}

Outcome<void> kill_group(const std::string& directory, Millis timeout) {
  return os::kill_cgroup(directory, timeout);
}

}  // namespace daymark::kernel
