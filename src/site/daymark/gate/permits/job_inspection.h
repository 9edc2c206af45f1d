// Looks at the processes of the jobs on this machine.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "daymark/gate/kernel/holders.h"
#include "daymark/gate/oci/host_devices.h"
#include "daymark/gate/permits/job_cgroups.h"

namespace daymark::permits {

/// All processes that have one of the devices open.
[[nodiscard]] kernel::Holders holders_of(std::span<const oci::AcceleratorNumber> devices);

/// Like holders_of, for the processes of one job.
[[nodiscard]] std::vector<kernel::Holder> holders_in(
    const FoundJob& job, std::span<const oci::AcceleratorNumber> devices);

/// Slurm's step daemons in slurmd's own cgroup, which is always allowed. They stay there if Slurm
/// does not use cgroup v2.
[[nodiscard]] std::vector<int> steps_beside_slurmd(const std::vector<FoundJob>& jobs);

inline constexpr std::string_view unconfined_slurm_warning =
    "Slurm runs its jobs in the cgroup of slurmd, where they bypass the gate. Set "
    "ProctrackType=proctrack/cgroup in slurm.conf and CgroupPlugin=cgroup/v2 in cgroup.conf";

}  // namespace daymark::permits
