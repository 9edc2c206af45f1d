#include "daymark/node/job_finder.h"

#include <algorithm>
#include <iterator>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/node/job_names.h"
#include "daymark/os/proc_fs.h"

namespace daymark::node {

namespace {

/// A job that is evicted from the cache gets a new ID, which only costs a line in the label file.
constexpr std::size_t ids_max = 4096;

}  // namespace

JobId JobFinder::job_on(device::Driver& driver, unsigned chip) {
  if (const JobId scheduled = scheduled_job_on(chip); scheduled != JobId{}) return scheduled;
  Outcome<std::vector<int>> processes = driver.processes(chip);
  return processes ? job_of_holders(chip, *std::move(processes)) : JobId{};
}

JobId JobFinder::job_of_holders(unsigned chip, std::vector<int> processes) {
  Holders& holders = holders_[chip];
  if (holders.processes != processes) {
    holders.job = fmt::format("{}", fmt::join(jobs_of(processes), "+"));
    holders.processes = std::move(processes);
  }
  return holders.job.empty() ? JobId{} : id_of({{}, holders.job, {}, {}, {}});
}

JobId JobFinder::scheduled_job_on(unsigned chip) {
  for (const JobNote& note : notes_.all()) {
    const bool has_index = std::ranges::find(note.gpus, chip) != note.gpus.end();
    if (has_index && gpus_of(note).empty()) return id_of(note.label);
  }
  return {};
}

JobId JobFinder::scheduled_job_of(const std::string& gpu) {
  for (const JobNote& note : notes_.all())
    if (gpus_of(note).contains(gpu)) return id_of(note.label);
  return {};
}

const std::set<std::string>& JobFinder::gpus_of(const JobNote& note) {
  if (note_gpus_.size() == ids_max) note_gpus_.clear();
  const auto [entry, is_new] = note_gpus_.try_emplace({note.label.name, note.devices});
  if (!is_new) return entry->second;
  for (const std::string& device : note.devices)
    entry->second.insert(gpus_.find(device).gpu);
  entry->second.erase("");
  return entry->second;
}

std::set<std::string> JobFinder::jobs_of(const std::vector<int>& processes) const {
  const os::ProcFs proc(directories_.processes);
  std::set<std::string> names;
  for (const int process : processes)
    names.insert(job_of_process_groups(proc.read(process, "cgroup").value_or("")));
  names.erase("");
  return names;
}

JobId JobFinder::id_of(usage::JobLabel label) {
  const std::array key{label.name, label.user, label.account, label.partition};
  if (const auto known = ids_.find(key); known != ids_.end()) return known->second;
  label = usage::bind_label(std::move(label), random_.draw<16>());
  if (!labels_.append(label)) return {};
  if (ids_.size() == ids_max) ids_.clear();
  return ids_[key] = usage::job_id(label);
}

}  // namespace daymark::node
