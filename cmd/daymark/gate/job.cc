#include "gate/job.h"

#include "common/home.h"

#include "daymark/gate/permits/state_directory.h"
#include "daymark/os/proc_fs.h"

namespace daymark::cli {

std::optional<permits::JobRecord> own_job() {
  const auto state = permits::read_gate_state(installation::Directory(home_folder()));
  return state ? permits::job_around(*state, os::own_cgroup_file()) : std::nullopt;
}

}  // namespace daymark::cli
