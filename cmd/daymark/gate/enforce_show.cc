#include "gate/enforce_show.h"

#include <filesystem>

#include "common/home.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/text.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/gate/permits/emergency_opening.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/gate/permits/slices.h"
#include "daymark/gate/permits/state_directory.h"
#include "daymark/node/health/gate_facts.h"
#include "daymark/os/cgroup.h"
#include "daymark/tlog/errors.h"

namespace daymark::cli {

namespace {

using nlohmann::ordered_json;
using permits::JobRecord;

/// A path such as "/system.slice/ssh.service", or the ID if the cgroup has been removed.
std::string path_of(kernel::GroupId group) {
  const Outcome<std::string> folder = os::cgroup_directory(group.value);
  if (!folder) return std::to_string(group.value);
  return folder->substr(os::cgroup_mount().size());
}

/// The permit's expiry, rounded down to a second.
std::string end_of(const JobRecord& job) {
  return to_rfc3339({job.until.value - job.until.value % 1000});
}

std::string_view state_of(const JobRecord& job, UnixMillis now) {
  if (job.stage == gate::StopStage::frozen) return "frozen";
  if (job.until > now) return "permitted";
  return job.until.value == 0 ? "refused" : "ended";
}

ordered_json job_json(const JobRecord& job, UnixMillis now, const Session& session) {
  ordered_json out{{"job", job.name}, {"state", state_of(job, now)}, {"chips", job.chips}};
  if (job.until.value != 0) out["until"] = end_of(job);
  if (job.reason != Errc{}) out["reason"] = error_json(job.reason, session.language());
  return out;
}

std::string job_text(const JobRecord& job, UnixMillis now, const Session& session) {
  std::string out = fmt::format("  {}: {}", job.name, state_of(job, now));
  const std::string pod = permits::pod_of_job(job.name, permits::RequestSources{}.pods);
  if (!job.chips.empty()) out += fmt::format(" on {}", fmt::join(job.chips, ", "));
  if (job.until > now) out += fmt::format(" until {}", end_of(job));
  if (job.reason != Errc{}) out += fmt::format(": {}", sentence(job.reason, session.language()));
  if (!pod.empty()) out += fmt::format(" (pod {})", sanitise(pod));
  return out + "\n";
}

std::vector<std::string> device_texts(const std::vector<kernel::DeviceNumber>& devices) {
  std::vector<std::string> out;
  out.reserve(devices.size());
  for (const kernel::DeviceNumber device : devices)
    out.push_back(kernel::to_text(device));
  return out;
}

struct GateFacts {
  kernel::GateSnapshot gate;
  permits::GateState state;
  UnixMillis now;
};

ordered_json facts_json(const GateFacts& facts, const Session& session) {
  ordered_json permits = ordered_json::array();
  for (const kernel::Permit& permit : facts.gate.permits) {
    permits.push_back({{"group", path_of(permit.group)},
                       {"left_s", static_cast<double>(permit.left.value) / 1000},
                       {"excluded", device_texts(permit.excluded)}});
  }
  ordered_json jobs = ordered_json::array();
  for (const JobRecord& job : facts.state.jobs)
    jobs.push_back(job_json(job, facts.now, session));
  return {{"gate", facts.gate.is_open_to_all || facts.gate.opening > Millis{0} ? "open" : "closed"},
          {"opening_left_s", static_cast<double>(facts.gate.opening.value) / 1000},
          {"groups", facts.gate.groups},
          {"devices", device_texts(facts.gate.devices)},
          {"permits", permits},
          {"jobs", jobs}};
}

std::string facts_text(const GateFacts& facts, const Session& session) {
  std::string out = facts.gate.is_open_to_all ? "open to all: the gate only observes\n"
                                              : "closed: only jobs with a permit can open GPUs\n";
  if (facts.gate.opening > Millis{0})
    out = fmt::format("opened by root for another {}\n", to_words(facts.gate.opening));
  out += fmt::format("devices: {}\n", fmt::join(device_texts(facts.gate.devices), ", "));
  const std::vector<std::string>& groups = facts.gate.groups;
  out += fmt::format("cgroups: {}\n",
                     groups.empty() ? "none yet" : fmt::format("{}", fmt::join(groups, ", ")));
  if (!facts.gate.permits.empty()) out += "permits:\n";
  for (const kernel::Permit& permit : facts.gate.permits) {
    const std::string path = path_of(permit.group);
    if (!path.starts_with('/')) continue;
    out += fmt::format("  {}: {} left{}{}\n", path, to_words(permit.left),
                       permit.excluded.empty() ? "" : ", not for ",
                       fmt::join(device_texts(permit.excluded), ", "));
  }
  if (!facts.state.jobs.empty()) out += "jobs:\n";
  for (const JobRecord& job : facts.state.jobs)
    out += job_text(job, facts.now, session);
  out.pop_back();
  return out;
}

}  // namespace

void thaw_jobs(const std::vector<std::string>& slices, const installation::Directory& folder) {
  const auto state = permits::read_gate_state(folder);
  if (!state) return;
  const auto settings = permits::read_gate_settings(folder.gate_settings());
  permits::JobCgroupScanner groups(os::cgroup_mount(), slices,
                                   settings.value_or(permits::PermitSettings{}));
  permits::CgroupJobControl work;
  permits::thaw_frozen_jobs(*state, groups.look(), work);
}

Outcome<Exit> show_gate(const std::vector<std::string>& slices, const Session& session) {
  Outcome<kernel::GateSnapshot> gate = kernel::view_gate({.groups = slices});
  if (!gate && gate.error().error.code == errc::enforce_no_gate) {
    session.print({{"gate", "none"}},
                  std::string(sentence(errc::enforce_no_gate, session.language())));
    return Exit::negative;
  }
  if (!gate) return std::unexpected(gate.error());
  const GateFacts facts{*std::move(gate),
                        permits::read_gate_state(installation::Directory(home_folder()))
                            .value_or(permits::GateState{}),
                        session.clock()->now()};
  if (health::read_gate_facts(installation::Directory(home_folder())).is_abandoned) {
    session.log("Warning: `gate enforce` is not running, so the list of jobs is out of date.");
  }
  session.print(facts_json(facts, session), facts_text(facts, session));
  return Exit::success;
}

Outcome<Exit> remove_gate(const std::vector<std::string>& slices, const Session& session) {
  const installation::Directory folder(home_folder());
  std::error_code none;
  std::optional<tlog::FolderLock> lock;
  if (std::filesystem::exists(folder.gate(), none)) {
    Outcome<tlog::FolderLock> taken = tlog::FolderLock::take(folder.gate());
    if (!taken) return refuse(errc::permits_running, folder.gate());
    lock = *std::move(taken);
  }
  DAYMARK_TRY(const std::vector<std::string> groups, kernel::remove_gate({.groups = slices}));
  thaw_jobs(groups, folder);
  // Otherwise `status` would keep reporting the gate or its opening.
  (void)permits::record_opening_end(folder, session.clock()->now());
  {
    const permits::AsOwner owner(folder.root());
    std::filesystem::remove(folder.gate() + "/state.json", none);
  }
  session.print({{"gate", "none"}, {"taken_off", groups}},
                groups.empty() ? "the gate is off; it was not attached to any cgroup"
                               : fmt::format("the gate is off; it was removed from {}",
                                             fmt::join(groups, ", ")));
  return Exit::success;
}

}  // namespace daymark::cli
