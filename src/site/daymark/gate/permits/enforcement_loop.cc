#include "daymark/gate/permits/enforcement_loop.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/gate/permits/attempt_counter.h"
#include "daymark/gate/permits/gpu_files.h"
#include "daymark/gate/permits/job_inspection.h"
#include "daymark/gate/permits/slices.h"
#include "daymark/gate/permits/start_barrier.h"
#include "daymark/node/job_names.h"
#include "daymark/node/opening_report.h"
#include "daymark/node/pod_devices.h"

namespace daymark::permits {

namespace {

/// Changes to cgroups wake the loop at once. This interval covers everything else.
constexpr Millis tick_interval{250};
/// The interval while a container is starting, so that its permit is ready before its program runs.
/// When many start at once, the loop rests enough to use at most a fifth of a CPU.
constexpr Millis startup_tick_interval{2};
constexpr std::int64_t rest_share = 4;
constexpr Millis housekeeping_interval{100};
constexpr Millis gpu_check_interval = seconds(1);
constexpr Millis reattach_interval = seconds(10);
/// The most labels that are queued while the node service is down. Further ones are only logged.
constexpr std::size_t labels_waiting_max = 1000;

PermitLogEntry note_of(const CountedAttempt& attempt, const std::string& pod_logs) {
  const usage::RefusedAttempt& what = attempt.what;
  PermitLogEntry out{PermitEvent::attempt};
  out.cgroup = what.group;
  out.detail = out.program = what.program;
  if (what.process != 0) out.detail += fmt::format(" (process {})", what.process);
  if (!what.user.empty()) out.detail += " run by " + what.user;
  out.detail += attempt.refused ? " was denied access to " : " opened ";
  out.detail += fmt::format("device {} without a permit, ", what.device);
  out.detail += what.times == 1 ? "once" : fmt::format("{} times", what.times);
  out.pod = pod_of_job(node::job_in_groups("0::" + what.group), pod_logs);
  if (!out.pod.empty()) out.detail += ", in pod " + out.pod;
  if (!what.group.empty()) out.detail += ", in cgroup " + what.group;
  return out;
}

/// Not thread-safe.
class EnforcementLoop {
 public:
  EnforcementLoop(const EnforcingOptions& options, EnforcingPeers& peers, StateDirectory folder,
                  JobPrograms programs)
      : options_(options),
        peers_(peers),
        directory_(std::move(folder)),
        allocator_(peers.chips),
        rules_(request_rules(options, *peers.clock)),
        requests_(options.places, rules_, std::move(programs)),
        scanner_(options.root, options.slices, options.settings),
        attempts_(machine_names()),
        manager_(options.settings, manager_peers()) {
    scanner_.use_notes(options.places.notes);
  }

  void run(GateState before, const std::stop_token& stop) {
    for (const JobRecord& job : before.jobs)
      labelled_.insert_or_assign(job.name, !job.chips.empty());
    forget_stops_before_opening(before);
    update_gpu_files();
    manager_.resume(std::move(before.jobs));
    // Query the governors before the first permit is requested.
    manager_.tick();
    const StartBarrier barrier = listen();
    scan();
    while (!stop.stop_requested() && !is_outdated_) {
      do_housekeeping(false);
      if (peers_.on_pass) peers_.on_pass();
      const TickMillis began = peers_.clock->tick();
      manager_.tick();
      const Millis took = peers_.clock->tick() - began;
      const Millis soon =
          std::clamp(Millis{took.value * rest_share}, startup_tick_interval, tick_interval);
      if (!scanner_.wait(manager_.has_starting_job() ? soon : tick_interval, barrier.descriptor()))
        continue;
      const std::vector<net::Descriptor> waiting = barrier.take_clients();
      scan();
    }
    do_housekeeping(true);
  }

 private:
  /// Jobs that `gate open` thawed while no gate was running get their full drain time again.
  void forget_stops_before_opening(GateState& saved) {
    const auto opening = node::read_gate_opening(options_.folder);
    if (!opening || opening->from + seconds(1) <= saved.time) return;
    thaw_frozen_jobs(saved, scanner_.look(), *peers_.work);
    for (JobRecord& job : saved.jobs)
      job.stage = gate::StopStage::none;
  }

  StartBarrier listen() {
    Outcome<StartBarrier> barrier = StartBarrier::listen(options_.places.notes);
    if (barrier) return *std::move(barrier);
    log_new_failure("barrier", std::unexpected(barrier.error()));
    return {};
  }

  void scan() {
    jobs_ = scanner_.look();
    if (peers_.attach) log_new_failure("attach", peers_.attach());
    manager_.update_jobs(jobs_);
  }

  /// A driver that is loaded again, or a GPU that is partitioned, changes the files.
  void update_gpu_files() {
    std::vector<GpuFile> files =
        gpu_files(oci::find_accelerator_files(options_.guarded), options_.gpus, allocator_);
    if (files == gpu_files_) return;
    gpu_files_ = std::move(files);
    manager_.rewrite_permits();
  }

  PermitManagerPeers manager_peers() {
    PermitManagerPeers out;
    out.gate = peers_.gate;
    out.chips = &allocator_;
    out.work = peers_.work;
    out.clock = peers_.clock;
    out.need = [this](const FoundJob& job) { return request_of(job); };
    out.id_of = [this](const std::string& job) { return usage::job_id(directory_.label_of(job)); };
    out.note = [this](const PermitLogEntry& note) { log(note); };
    out.count = peers_.count;
    out.has_gpu_open = [this](const FoundJob& job) {
      return !holders_in(job, options_.guarded).empty();
    };
    out.open_gpus = [this](const FoundJob& job) {
      return open_gpus(gpu_files_, holders_in(job, options_.guarded));
    };
    out.is_opened = peers_.is_opened;
    out.observes = options_.observes;
    out.excluded = [this](const GpuRequest& request, const std::vector<std::string>& gpus) {
      std::vector<kernel::DeviceNumber> devices;
      for (const GpuFile& file : excluded_files(gpu_files_, request, gpus))
        devices.push_back(file.device);
      return devices;
    };
    return out;
  }

  /// Logs once for each job why it gets no permit for some or all of its GPUs.
  GpuRequest request_of(const FoundJob& job) {
    constexpr std::size_t remembered_max = 1024;
    constexpr std::size_t shown_bytes = 80;
    GpuRequest out = requests_.of(job);
    if (reported_invalid_.size() > remembered_max) reported_invalid_.clear();
    if (!out.invalid_gpus.empty() && reported_invalid_.insert(job.name).second) {
      log({.event = PermitEvent::trouble,
           .detail = fmt::format("{}: SLURM_JOB_GPUS must list GPU numbers, such as 0,2-3, but it "
                                 "is \"{}\". The invalid items get no permit",
                                 job.name, sanitise(utf8_prefix(out.invalid_gpus, shown_bytes)))});
    }
    if (!out.problem.empty() && reported_invalid_.insert(job.name).second)
      log({.event = PermitEvent::trouble, .detail = job.name + ": " + out.problem});
    return out;
  }

  void log(const PermitLogEntry& note) {
    directory_.log(note, peers_.clock->now());
    if (peers_.tell) peers_.tell(note);
    if (note.event == PermitEvent::permitted) label(note.job, note.chips.front());
    if (note.event == PermitEvent::gone) labelled_.erase(note.job);
  }

  void log_new_failure(const std::string& task, const Outcome<void>& done) {
    const std::string now = done ? "" : done.error().subject + " " + done.error().detail;
    const bool is_news = std::exchange(last_failures_[task], now) != now;
    if (done || !is_news) return;
    log({.event = PermitEvent::trouble, .detail = now, .reason = done.error().error.code});
  }

  /// Usage records contain only a job's ID, so the node service needs the label that explains it.
  void label(const std::string& job, const std::string& chip) {
    if (std::exchange(labelled_[job], true)) return;
    const std::string pod = pod_of_job(job, options_.places.pods);
    queue_label(chip, node::with_pod(directory_.label_of(job), pod));
    if (pod.empty() && job.starts_with("pod:")) unnamed_pods_[job] = chip;
  }

  /// A pod can get its permit before the kubelet has created the directory that has its name.
  void label_unnamed_pods() {
    std::erase_if(unnamed_pods_, [&](const auto& entry) {
      const auto& [job, chip] = entry;
      const std::string pod = pod_of_job(job, options_.places.pods);
      if (!pod.empty()) queue_label(chip, node::with_pod(directory_.label_of(job), pod));
      return !pod.empty() || !labelled_.contains(job);
    });
  }

  void queue_label(const std::string& chip, usage::JobLabel label) {
    std::vector<usage::JobLabel>& waiting = labels_[chip];
    if (waiting.size() < labels_waiting_max) waiting.push_back(std::move(label));
  }

  /// Periodic work other than permits: attempts, labels, the state file and reattaching the gate.
  void do_housekeeping(bool is_last) {
    const TickMillis now = peers_.clock->tick();
    if (!is_last && now < next_housekeeping_) return;
    next_housekeeping_ = now + housekeeping_interval;
    collect_attempts(is_last);
    label_unnamed_pods();
    for (auto& [chip, labels] : labels_) {
      if (labels.empty()) continue;
      const Outcome<bool> left = directory_.leave(chip, labels);
      if (left && *left) labels.clear();
    }
    save_state();
    if (is_last || now < next_gpu_check_) return;
    next_gpu_check_ = now + gpu_check_interval;
    is_outdated_ = peers_.are_gpus_changed && peers_.are_gpus_changed();
    log_new_failure("kubelet", rules_.kubelet->health());
    // A prolog's note may name a job only after its cgroup has appeared.
    const auto is_unnamed = [](const FoundJob& job) { return job.name.starts_with("slurm:s"); };
    if (std::ranges::any_of(jobs_, is_unnamed)) scan();
    if (now < next_reattach_) return;
    next_reattach_ = now + reattach_interval;
    saved_text_.clear();  // The health checks take the file's age as a sign of life.
    if (peers_.hold) log_new_failure("attach", peers_.hold());
    update_gpu_files();
    warn_of_unconfined_slurm();
  }

  /// Every step daemon starts in slurmd's cgroup, so only one that stays there is a problem.
  void warn_of_unconfined_slurm() {
    const std::vector<int> before = std::exchange(slurm_steps_, steps_beside_slurmd(jobs_));
    if (std::ranges::find_first_of(before, slurm_steps_) == before.end()) return;
    if (!std::exchange(has_warned_of_slurm_, true))
      log({.event = PermitEvent::trouble, .detail = std::string(unconfined_slurm_warning)});
  }

  /// The GPU that a device belongs to, or else the first.
  [[nodiscard]] const std::string& gpu_of(kernel::DeviceNumber device) const {
    const auto file = std::ranges::find(gpu_files_, device, &GpuFile::device);
    return file == gpu_files_.end() || file->gpu.empty() ? peers_.chips.at(0).name : file->gpu;
  }

  void collect_attempts(bool is_last) {
    const UnixMillis now = peers_.clock->now();
    const auto seen = peers_.gate->attempts();
    if (seen) {
      for (const kernel::Attempt& attempt : seen->list)
        attempts_.add(attempt, now);
      if (seen->lost > 0) {
        log({.event = PermitEvent::trouble,
             .detail = fmt::format("{} attempts were not recorded because there were too many",
                                   seen->lost)});
      }
    }
    for (const CountedAttempt& attempt : attempts_.take(now, is_last)) {
      log(note_of(attempt, options_.places.pods));
      if (!attempt.refused) continue;
      queue_label(gpu_of(attempt.device),
                  usage::refusal_label(attempt.what, peers_.random->draw<16>()));
    }
  }

  /// Writes the state file if the state has changed.
  void save_state() {
    GateState state{manager_.is_open(), {}, manager_.records()};
    std::string text = print_gate_state(state);
    if (text == saved_text_) return;
    state.time = peers_.clock->now();
    const Outcome<void> done = directory_.keep(state);
    if (done) saved_text_ = std::move(text);
    log_new_failure("state", done);
  }

  const EnforcingOptions& options_;
  EnforcingPeers& peers_;
  StateDirectory directory_;
  GpuAllocator allocator_;
  RequestRules rules_;
  GpuRequestFinder requests_;
  JobCgroupScanner scanner_;
  AttemptCounter attempts_;
  PermitManager manager_;
  std::map<std::string, std::vector<usage::JobLabel>> labels_;  ///< Queued, by GPU.
  std::map<std::string, bool> labelled_;                        ///< By job name.
  std::map<std::string, std::string> unnamed_pods_;             ///< A GPU of each, by job name.
  std::set<std::string> reported_invalid_;                      ///< Job names.
  std::string saved_text_;
  std::map<std::string, std::string> last_failures_;  ///< By task.
  std::vector<FoundJob> jobs_;
  std::vector<GpuFile> gpu_files_;
  std::vector<int> slurm_steps_;
  bool has_warned_of_slurm_ = false;
  bool is_outdated_ = false;
  TickMillis next_gpu_check_;
  TickMillis next_reattach_;
  TickMillis next_housekeeping_;
};

}  // namespace

std::size_t chip_of(kernel::DeviceNumber device, std::size_t chips) {
  const oci::AcceleratorNumber number{{device.major, device.minor}};
  for (const auto& file : oci::find_accelerator_files(std::span(&number, 1))) {
    const std::optional<unsigned> chip = accelerator_number(file.path);
    if (chip && *chip < chips) return *chip;
  }
  return 0;
}

RequestRules request_rules(const EnforcingOptions& options, Clock& clock) {
  return {options.guarded, system_service_patterns(options.settings), options.gpus,
          std::make_shared<Kubelet>(options.settings.kubelet, options.places.pods, clock)};
}

Outcome<void> run_enforcement_loop(const EnforcingOptions& options, EnforcingPeers peers,
                                   const std::stop_token& stop) {
  DAYMARK_TRY(StateDirectory folder, StateDirectory::open(options.folder, *peers.random));
  DAYMARK_TRY(JobPrograms programs, JobPrograms::open(options.settings.programs));
  // A crash can leave the file incomplete. In that case the governors still know the permits.
  GateState before = read_gate_state(options.folder).value_or(GateState{});
  EnforcementLoop(options, peers, std::move(folder), std::move(programs))
      .run(std::move(before), stop);
  return {};
}

}  // namespace daymark::permits
