#include "daymark/gate/kernel/temporary_permit.h"

#include <cstdlib>
#include <filesystem>
#include <optional>
#include <string>

#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/gate_objects_internal.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/proc_fs.h"

namespace daymark::kernel {

namespace {

Outcome<std::optional<GateObjects>> gate_guarding(std::filesystem::path directory) {
  for (; os::is_cgroup(directory); directory = directory.parent_path()) {
    DAYMARK_TRY(auto gate, attached_gate(open_directory(directory).get()));
    if (gate) return gate;
  }
  return std::nullopt;
}

}  // namespace

Outcome<int> with_temporary_permit(Millis life, const std::function<Outcome<int>()>& work) {
  const std::string parent = os::cgroup_mount() + os::parse_cgroup_path(os::own_cgroup_file());
  DAYMARK_TRY(const std::optional<GateObjects> gate, gate_guarding(parent));
  if (!gate) return work();
  // The parent may be delegated to a user, so the cgroup must be new, and only root may join it.
  std::string directory = parent + "/daymark-admin-XXXXXX";
  if (::mkdtemp(directory.data()) == nullptr)
    return refuse(errc::enforce_group, parent, net::os_error_text());
  const GroupId group{os::cgroup_id(directory)};
  Outcome<int> out = [&]() -> Outcome<int> {
    if (!os::join_cgroup(directory))
      return refuse(errc::enforce_group, directory, net::os_error_text());
    // That user could have replaced the cgroup while it was empty.
    if (os::cgroup_id(directory) != group.value || os::cgroup_delegate(directory))
      return refuse(errc::enforce_group, directory);
    DAYMARK_CHECK(put_permit(*gate, group, life));
    return work();
  }();
  (void)put_permit(*gate, group, {});
  if (os::join_cgroup(parent)) os::remove_cgroup(directory);
  return out;
}

}  // namespace daymark::kernel
