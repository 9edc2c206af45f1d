#include "daymark/gate/permits/slices.h"

#include <algorithm>
#include <array>

#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/os/cgroup.h"

namespace daymark::permits {

Outcome<std::vector<std::string>> find_slices(const std::vector<std::string>& names) {
  // Where systemd and Kubernetes put services, sessions, containers and pods.
  constexpr std::array defaults{"system.slice", "user.slice", "machine.slice", "kubepods.slice",
                                "kubepods"};
  const std::string root = os::cgroup_mount();
  if (root.empty()) return refuse(errc::enforce_cgroup_v2, "gate");
  std::vector<std::string> out;
  for (const std::string& name : names) {
    DAYMARK_TRY(out.emplace_back(), os::find_cgroup(name));
  }
  if (!out.empty()) return out;
  for (const char* const name : defaults)
    out.push_back(root + "/" + name);
  if (std::ranges::none_of(out, os::is_cgroup)) return refuse(errc::permits_slices, root);
  return out;
}

void thaw_frozen_jobs(const GateState& state, const std::vector<FoundJob>& jobs,
                      JobControl& control) {
  for (const FoundJob& job : jobs) {
    const auto record = std::ranges::find(state.jobs, job.name, &JobRecord::name);
    const bool is_frozen = record != state.jobs.end() && record->stage == gate::StopStage::frozen;
    if (is_frozen) (void)control.thaw(job);
  }
}

}  // namespace daymark::permits
