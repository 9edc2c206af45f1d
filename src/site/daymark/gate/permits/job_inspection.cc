#include "daymark/gate/permits/job_inspection.h"

#include <algorithm>

#include "daymark/os/cgroup.h"
#include "daymark/os/proc_fs.h"

namespace daymark::permits {

namespace {

std::vector<int> processes_of(const FoundJob& job) {
  std::vector<int> out;
  for (const JobCgroup& group : job.groups)
    std::ranges::copy(os::cgroup_processes(group.folder), std::back_inserter(out));
  return out;
}

}  // namespace

kernel::Holders holders_of(std::span<const oci::AcceleratorNumber> devices) {
  std::vector<kernel::DeviceNumber> numbers;
  for (const oci::AcceleratorNumber& one : devices)
    numbers.push_back({one.id.major, one.any_minor ? kernel::any_minor : one.id.minor});
  return kernel::find_holders(numbers);
}

std::vector<kernel::Holder> holders_in(const FoundJob& job,
                                       std::span<const oci::AcceleratorNumber> devices) {
  const std::vector<int> own = processes_of(job);
  if (own.empty()) return {};
  std::vector<kernel::Holder> out = holders_of(devices).list;
  std::erase_if(out, [&](const kernel::Holder& holder) {
    return std::ranges::find(own, static_cast<int>(holder.process)) == own.end();
  });
  return out;
}

std::vector<int> steps_beside_slurmd(const std::vector<FoundJob>& jobs) {
  const auto slurmd = std::ranges::find(jobs, "keeper:slurmd.service", &FoundJob::name);
  if (slurmd == jobs.end()) return {};
  std::vector<int> out = processes_of(*slurmd);
  std::erase_if(out, [](int process) { return os::ProcFs().name(process) != "slurmstepd"; });
  return out;
}

}  // namespace daymark::permits
