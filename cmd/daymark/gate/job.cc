#include "gate/job.h"

#include "common/home.h"

#include "daymark/base/file.h"
#include "daymark/gate/permits/state_directory.h"

namespace daymark::cli {

std::optional<permits::JobRecord> own_job() {
  constexpr std::size_t groups_max = 65'536;
  const auto groups = read_text("/proc/self/cgroup", groups_max);
  const auto state = permits::read_gate_state(installation::Directory(home_folder()));
  return groups && state ? permits::job_around(*state, *groups) : std::nullopt;
}

}  // namespace daymark::cli
