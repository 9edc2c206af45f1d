#include "daymark/node/gpu_holders.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/ports.h"
#include "daymark/node/job_claims.h"
#include "daymark/node/job_names.h"
#include "daymark/node/pod_devices.h"
#include "daymark/os/cgroup.h"

namespace daymark::node {

namespace {

using CgroupsByJob = std::map<std::string, std::string>;

/// The record of a requeued job has the same name and another time.
std::string run_of(const JobNote& note) {
  return fmt::format("{}@{}", note.label.name, note.written.time_since_epoch().count());
}

/// A directory has a link from each of its subdirectories, which spares listing most cgroups.
bool may_have_children(const std::string& directory) {
  struct stat status{};
  return ::stat(directory.c_str(), &status) == 0 && status.st_nlink != 2;
}

/// A scheduler's own cgroup is at most three levels deep, as in
/// unified/system.slice/slurmstepd.scope. Cgroups that are delegated to a user are left out, or a
/// user could end a job's billing by creating and removing a cgroup with its name.
CgroupsByJob find_job_cgroups(const std::string& root) {
  constexpr std::size_t directories_max = 4096;
  constexpr std::ptrdiff_t scheduler_depth_max = 3;
  CgroupsByJob out;
  std::vector<std::string> found{root};
  for (std::size_t i = 0; i < found.size() && i < directories_max; ++i) {
    const std::string path = found[i].substr(root.size());
    const bool is_scheduler = path.contains("slurm") || path.contains("kubepods");
    const std::string job = is_scheduler ? job_in_groups("0::" + path) : "";
    if (!job.empty()) out.try_emplace(job, found[i]);
    if (!job.empty() || (!is_scheduler && std::ranges::count(path, '/') >= scheduler_depth_max))
      continue;
    if (!may_have_children(found[i]) || (i > 0 && os::cgroup_delegate(found[i]))) continue;
    std::ranges::move(os::child_cgroups(found[i]), std::back_inserter(found));
  }
  return out;
}

std::string cgroup_of(const JobNote& note, const CgroupsByJob& cgroups) {
  auto found = cgroups.find(note.label.name);
  if (found == cgroups.end()) found = cgroups.find("slurm:" + note.sluid);
  if (found == cgroups.end()) return "";
  // The step of a batch script lasts as long as the job.
  const bool lasts = !note.has_cgroup_only_in_steps || path_exists(found->second + "/step_batch");
  return lasts ? found->second : "";
}

}  // namespace

JobEnds::JobEnds(std::string cgroups, std::string state_file, Clock& clock)
    : cgroups_(std::move(cgroups)), state_file_(std::move(state_file)), clock_(clock) {
  std::istringstream lines(read_text(state_file_).value_or(""));
  for (std::string run, cgroup; std::getline(lines, run) && std::getline(lines, cgroup);)
    jobs_[run].cgroup = cgroup;
}

void JobEnds::forget_others(std::span<const JobNote> notes) {
  if (jobs_.size() <= notes.size()) return;
  std::map<std::string, Job> current;
  for (const JobNote& note : notes)
    current.insert(jobs_.extract(run_of(note)));
  jobs_ = std::move(current);
}

bool JobEnds::has_ended(const JobNote& note) {
  const TickMillis now = clock_.tick();
  Job& job = jobs_.try_emplace(run_of(note), Job{.search_at = now}).first->second;
  if (!job.cgroup.empty()) {
    std::error_code failed;
    return !std::filesystem::exists(job.cgroup, failed) && !failed;
  }
  // A search that is far in the future means that the clock was set back.
  if (now < job.search_at && job.search_at - now <= job.pause) return false;
  job.cgroup = cgroup_of(note, find_job_cgroups(cgroups_));
  job.search_at = now + job.pause;
  job.pause = std::min(job.pause + job.pause, minutes(1));
  if (!job.cgroup.empty()) save();
  return false;
}

bool JobEnds::has_cgroup(const JobNote& note) {
  return !has_ended(note) && !jobs_.at(run_of(note)).cgroup.empty();
}

/// Job records do not survive a reboot, so the file need not either.
void JobEnds::save() const {
  if (state_file_.empty()) return;
  std::string text;
  for (const auto& [run, job] : jobs_)
    if (!job.cgroup.empty()) text += fmt::format("{}\n{}\n", run, job.cgroup);
  PosixCalls calls;
  (void)write_file_soon(calls, state_file_, bytes_of(text));
}

PodAssignments::PodAssignments(const std::string& kubelet, std::string cgroups, Clock& clock)
    : checkpoint_(kubelet + "/device-plugins/kubelet_internal_checkpoint"),
      ends_(std::move(cgroups), "", clock) {}

/// The kubelet removes its checkpoint when it restarts, while the pods keep running.
void PodAssignments::refresh() {
  std::error_code failed;
  const auto changed = std::filesystem::last_write_time(checkpoint_, failed);
  if (failed || std::exchange(changed_, changed) == changed) return;
  const auto assigned =
      read_device_checkpoint(read_text(checkpoint_, device_checkpoint_max).value_or(""));
  if (!assigned) return;
  pods_.clear();
  for (const auto& [uid, devices] : *assigned) {
    std::set<std::string> ids;
    for (const PodDevice& device : devices) {
      // Only the driver knows the size of a MIG instance, so its processes identify its job.
      if (!device.id.starts_with("MIG-")) ids.insert(physical_id(device));
    }
    JobNote& pod = pods_.emplace_back();
    pod.label.name = "pod:" + uid;
    pod.devices.assign(ids.begin(), ids.end());
  }
  ends_.forget_others(pods_);
}

/// The checkpoint keeps a pod that has ended until its devices are needed again.
std::vector<JobNote*> PodAssignments::running() {
  refresh();
  std::vector<JobNote*> out;
  for (JobNote& pod : pods_)
    if (ends_.has_cgroup(pod)) out.push_back(&pod);
  return out;
}

namespace {

/// The readings of a GPU that waits for its enrolment can need their shares weeks later.
constexpr std::size_t remembered_shares_max = 65'536;
constexpr std::size_t slurm_names_max = 4096;

}  // namespace

GpuHolders::GpuHolders(HolderSources sources, usage::JobLabelFile labels, Clock& clock,
                       Random& random)
    : sources_(std::move(sources)),
      finder_(sources_.directories, std::move(labels), random),
      notes_(sources_.directories.notes),
      ends_(sources_.cgroups, sources_.installation.job_cgroups(), clock),
      pods_(sources_.kubelet, sources_.cgroups, clock),
      gpus_(sources_.gpus.size()) {
  for (const installation::GovernedChip& gpu : sources_.gpus)
    devices_per_card_ = std::max(devices_per_card_, gpu.devices);
}

JobId GpuHolders::holder_of(std::size_t gpu, device::Driver* driver, unsigned number) {
  const std::vector<JobId> gated =
      claimed_jobs(sources_.installation.chip(sources_.gpus[gpu].name));
  MutexLock lock(mutex_);
  Gpu& own = gpus_[gpu];
  if (driver != nullptr) own.number = number;
  own.holds = assigned_holds(gpu, gated);
  if (own.holds.empty()) own.holds = pod_holds(gpu);
  if (!own.holds.empty()) return holder_for(own.holds);
  own.holds = own.process_holds;
  if (driver == nullptr) return holder_for(own.holds);
  const std::vector<int> known = own.processes;
  const bool lacks_id = std::ranges::count(own.holds, JobId{}, &JobHold::job) != 0;
  lock.unlock();
  std::vector<int> processes = driver->processes(number).value_or(std::vector<int>{});
  const bool has_changed = processes != known || lacks_id;
  std::vector<device::MigInstance> instances;
  if (has_changed) instances = driver->mig_instances(number).value_or(instances);
  lock.lock();
  if (has_changed) {
    own.holds = own.process_holds = process_holds(gpu, processes, instances);
    own.processes = std::move(processes);
  }
  return holder_for(own.holds);
}

JobId GpuHolders::scheduled_holder_of(std::size_t gpu) {
  const MutexLock lock(mutex_);
  gpus_[gpu].number = static_cast<unsigned>(gpu);
  return holder_for(assigned_holds(gpu, {}));
}

std::vector<JobHold> GpuHolders::process_holds(std::size_t gpu, std::vector<int> processes,
                                               std::span<const device::MigInstance> instances) {
  std::vector<JobHold> out;
  for (const device::MigInstance& instance : instances) {
    const double fraction = mig_fraction(instance.slices, sources_.gpus[gpu].model);
    for (const std::string& name : finder_.jobs_of(instance.processes))
      out.push_back({finder_.id_of(label_of(name)), std::to_string(instance.index), fraction});
    for (const int process : instance.processes)
      std::erase(processes, process);
  }
  for (const std::string& name : finder_.jobs_of(processes))
    out.push_back({finder_.id_of(label_of(name))});
  return out;
}

std::vector<JobTags> GpuHolders::jobs_on(std::size_t gpu) {
  const MutexLock lock(mutex_);
  Gpu& own = gpus_[gpu];
  std::set<JobId> jobs;
  for (const JobHold& hold : own.holds)
    jobs.insert(hold.job);
  if (jobs == own.tagged_jobs) return own.tags;
  const auto labels = usage::read_labels_of(sources_.installation.labels(), jobs);
  if (!labels) return {};
  own.tagged_jobs = std::move(jobs);
  own.tags.clear();
  for (const auto& [id, label] : *labels) {
    const std::string pod = pod_of(label.name);
    const std::string_view slurm_job = usage::slurm_job_of(label.name);
    own.tags.push_back(
        {slurm_job.empty() ? (pod.empty() ? label.name : "") : std::string(slurm_job),
         label.account, pod.substr(pod.find('/') + 1), label.pod_namespace});
  }
  return own.tags;
}

/// A gated job takes the place of the Slurm job in which it runs.
std::vector<JobHold> GpuHolders::assigned_holds(std::size_t gpu, std::span<const JobId> gated) {
  const std::vector<JobNote>& notes = notes_.all();
  ends_.forget_others(notes);
  std::vector<JobHold> out;
  std::set<JobId> outside(gated.begin(), gated.end());
  for (const JobNote& note : notes) {
    const std::vector<JobHold> parts = parts_in(note, gpu);
    if (parts.empty() || ends_.has_ended(note)) continue;
    std::vector<JobId> jobs;
    for (const JobId& job : gated)
      if (slurm_name_of(job) == note.label.name) jobs.push_back(job);
    if (jobs.empty()) jobs.push_back(finder_.id_of(note.label));
    for (const JobId& job : jobs) {
      outside.erase(job);
      for (const JobHold& part : parts)
        out.push_back({job, part.part, part.fraction});
    }
  }
  for (const JobId& job : outside)
    out.push_back({job});
  return out;
}

/// A pod's cgroup exists shortly before the directory that has its name.
std::vector<JobHold> GpuHolders::pod_holds(std::size_t gpu) {
  std::vector<JobHold> out;
  for (JobNote* const pod : pods_.running()) {
    for (const JobHold& part : parts_in(*pod, gpu)) {
      if (pod->label.pod_namespace.empty()) pod->label = label_of(pod->label.name);
      out.push_back({finder_.id_of(pod->label), part.part, part.fraction});
    }
  }
  return out;
}

/// The result has no job IDs. A record's devices override its indices if they identify any GPU.
std::vector<JobHold> GpuHolders::parts_in(const JobNote& note, std::size_t gpu) {
  if (note.written > newest_note_) {
    newest_note_ = note.written;
    device_gpus_.clear();
  }
  const installation::GovernedChip& card = sources_.gpus[gpu];
  std::vector<JobHold> out;
  for (const auto& [device, profile] : note.mig_instances) {
    const double fraction = mig_fraction(profile, card.model);
    if (fraction > 0 && gpu_of(device) == card.name)
      out.push_back({{}, fmt::format("{} {}", note.label.name, out.size()), fraction});
  }
  if (!out.empty()) return out;
  const auto add = [&](const std::string& part, unsigned parts) {
    out.push_back(parts > 1 ? JobHold{{}, part, 1.0 / parts} : JobHold{});
  };
  bool has_known_device = false;
  for (const std::string& device : note.devices) {
    has_known_device = has_known_device || !gpu_of(device).empty();
    if (gpu_of(device) == card.name) add(device, card.devices);
  }
  if (has_known_device) return out;
  for (const unsigned index : note.gpus) {
    if (index / devices_per_card_ == gpus_[gpu].number)
      add(std::to_string(index), devices_per_card_);
  }
  return out;
}

const std::string& GpuHolders::gpu_of(const std::string& device) {
  const auto [entry, is_new] = device_gpus_.try_emplace(device);
  if (is_new) entry->second = sources_.devices.find(device).gpu;
  return entry->second;
}

/// The gate stores its job's label before it claims a GPU.
const std::string& GpuHolders::slurm_name_of(const JobId& gated) {
  if (slurm_names_.size() == slurm_names_max) slurm_names_.clear();
  const auto [entry, is_new] = slurm_names_.try_emplace(gated);
  if (!is_new) return entry->second;
  const auto labels = usage::read_labels_of(sources_.installation.labels(), {gated});
  if (labels && !labels->empty())
    entry->second = fmt::format("slurm:{}", usage::slurm_job_of(labels->begin()->second.name));
  return entry->second;
}

std::string GpuHolders::pod_of(const std::string& job) const {
  constexpr std::string_view prefix = "pod:";
  return job.starts_with(prefix) ? pod_names(sources_.pod_logs)[job.substr(prefix.size())] : "";
}

usage::JobLabel GpuHolders::label_of(const std::string& name) {
  if (const JobNote* const note = notes_.job_named(name)) return note->label;
  usage::JobLabel out;
  out.name = name;
  return with_pod(std::move(out), pod_of(name));
}

JobId GpuHolders::holder_for(std::span<const JobHold> holds) {
  if (holds.empty()) return {};
  if (holds.size() == 1 && holds.front().part.empty()) return holds.front().job;
  std::vector<JobShare> shares = shares_of(holds);
  if (shares.size() == 1 && shares.front().fraction > 1 - 1e-9) return shares.front().job;
  std::string text;
  for (const JobShare& share : shares)
    text += fmt::format("{} {}\n", to_hex(share.job.view()), share.fraction);
  JobId out;
  std::ranges::copy_n(crypto::sha256(bytes_of(text)).begin(), JobId::size, out.bytes.begin());
  if (!shares_.try_emplace(out, std::move(shares)).second) return out;
  shares_by_age_.push_back(out);
  if (shares_by_age_.size() > remembered_shares_max) {
    shares_.erase(shares_by_age_.front());
    shares_by_age_.pop_front();
  }
  return out;
}

std::vector<governor::UsageRequest> GpuHolders::divide(
    const std::vector<governor::UsageRequest>& readings) const {
  const MutexLock lock(mutex_);
  std::vector<governor::UsageRequest> out;
  for (const governor::UsageRequest& reading : readings) {
    if (const auto shared = shares_.find(reading.job); shared != shares_.end()) {
      divide_reading(reading, shared->second, out);
    } else {
      out.push_back(reading);
    }
  }
  return out;
}

}  // namespace daymark::node
