#include "daymark/gate/permits/enforcement_loop.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/gate/permits/attempt_counter.h"

namespace daymark::permits {

namespace {

/// Changes to cgroups wake the loop at once. This interval covers everything else.
constexpr Millis tend_every{250};
/// The interval while a container is starting, so that its permit is ready before its program runs.
/// When many start at once, the loop rests enough to use at most a fifth of a CPU.
constexpr Millis tend_soon{2};
constexpr std::int64_t rest_share = 4;
constexpr Millis settle_every{100};
constexpr Millis hold_every = seconds(10);
/// The most labels that are queued while the node service is down. Further ones are only logged.
constexpr std::size_t labels_waiting_max = 1000;

PermitLogEntry note_of(const CountedAttempt& attempt) {
  const usage::RefusedAttempt& what = attempt.what;
  PermitLogEntry out{PermitEvent::attempt};
  out.detail = what.program;
  if (what.process != 0) out.detail += fmt::format(" (process {})", what.process);
  if (!what.user.empty()) out.detail += " run by " + what.user;
  out.detail += attempt.refused ? " was denied access to " : " opened ";
  out.detail += fmt::format("device {} without a permit, ", what.device);
  out.detail += what.times == 1 ? "once" : fmt::format("{} times", what.times);
  if (!what.group.empty()) out.detail += ", in cgroup " + what.group;
  return out;
}

/// Not thread-safe.
class Enforcing {
 public:
  Enforcing(const EnforcingOptions& options, EnforcingPeers& peers, StateDirectory folder,
            JobPrograms programs)
      : options_(options),
        peers_(peers),
        folder_(std::move(folder)),
        chips_(peers.chips),
        needs_(options.places, {options.guarded, all_keepers(options.settings)},
               std::move(programs)),
        groups_(options.root, options.slices, options.settings),
        attempts_(machine_names()),
        keeper_(options.settings, keeper_peers()) {}

  void run(GateState before, const std::stop_token& stop) {
    for (const JobRecord& job : before.jobs)
      labelled_.insert_or_assign(job.name, true);
    keeper_.resume(std::move(before.jobs));
    // Query the governors before the first permit is requested.
    keeper_.tend();
    keeper_.see(groups_.look());
    while (!stop.stop_requested()) {
      settle(false);
      const TickMillis began = peers_.clock->tick();
      keeper_.tend();
      const Millis took = peers_.clock->tick() - began;
      const Millis soon = std::clamp(Millis{took.value * rest_share}, tend_soon, tend_every);
      const bool is_changed = groups_.wait(keeper_.is_awaited() ? soon : tend_every);
      if (is_changed) keeper_.see(groups_.look());
    }
    settle(true);
  }

 private:
  PermitManagerPeers keeper_peers() {
    PermitManagerPeers out;
    out.gate = peers_.gate;
    out.chips = &chips_;
    out.work = peers_.work;
    out.clock = peers_.clock;
    out.need = [this](const FoundJob& job) { return needs_.of(job); };
    out.id_of = [this](const std::string& job) { return usage::job_id(folder_.label_of(job)); };
    out.note = [this](const PermitLogEntry& note) { take(note); };
    out.count = peers_.count;
    return out;
  }

  void take(const PermitLogEntry& note) {
    folder_.log(note, peers_.clock->now());
    if (peers_.tell) peers_.tell(note);
    if (note.event == PermitEvent::permitted) label(note.job, note.chips.front());
    if (note.event == PermitEvent::gone) labelled_.erase(note.job);
  }

  void tell_trouble(const Outcome<void>& done) {
    const std::string now = done ? "" : done.error().subject + " " + done.error().detail;
    const bool is_news = std::exchange(trouble_, now) != now;
    if (done || !is_news) return;
    take({.event = PermitEvent::trouble, .detail = now, .reason = done.error().error.code});
  }

  /// Usage records contain only a job's ID, so the node service needs the label that explains it.
  void label(const std::string& job, const std::string& chip) {
    if (std::exchange(labelled_[job], true)) return;
    wait_for_service(chip, folder_.label_of(job));
  }

  void wait_for_service(const std::string& chip, usage::JobLabel label) {
    std::vector<usage::JobLabel>& waiting = labels_[chip];
    if (waiting.size() < labels_waiting_max) waiting.push_back(std::move(label));
  }

  /// Periodic work other than permits: attempts, labels, the state file and reattaching the gate.
  void settle(bool is_last) {
    const TickMillis now = peers_.clock->tick();
    if (!is_last && now < settle_next_) return;
    settle_next_ = now + settle_every;
    take_attempts(is_last);
    for (auto& [chip, labels] : labels_) {
      if (labels.empty()) continue;
      const Outcome<bool> left = folder_.leave(chip, labels);
      if (left && *left) labels.clear();
    }
    keep();
    if (is_last || now < hold_next_) return;
    hold_next_ = now + hold_every;
    if (peers_.hold) tell_trouble(peers_.hold());
  }

  void take_attempts(bool is_last) {
    const UnixMillis now = peers_.clock->now();
    const auto seen = peers_.gate->attempts();
    if (seen) {
      for (const kernel::Attempt& attempt : seen->list)
        attempts_.add(attempt, now);
      if (seen->lost > 0) {
        take({.event = PermitEvent::trouble,
              .detail = fmt::format("{} attempts were not recorded because there were too many",
                                    seen->lost)});
      }
    }
    for (const CountedAttempt& attempt : attempts_.take(now, is_last)) {
      take(note_of(attempt));
      if (!attempt.refused) continue;
      const std::string& chip = peers_.chips.at(chip_of(attempt.device, peers_.chips.size())).name;
      wait_for_service(chip, usage::refusal_label(attempt.what, peers_.random->draw<16>()));
    }
  }

  /// Writes the state file if the state has changed.
  void keep() {
    GateState state{keeper_.is_open(), {}, keeper_.kept()};
    std::string text = print_gate_state(state);
    if (text == kept_) return;
    state.time = peers_.clock->now();
    const Outcome<void> done = folder_.keep(state);
    if (done) kept_ = std::move(text);
    if (!done) tell_trouble(done);
  }

  const EnforcingOptions& options_;
  EnforcingPeers& peers_;
  StateDirectory folder_;
  GpuAllocator chips_;
  GpuRequestFinder needs_;
  JobCgroupScanner groups_;
  AttemptCounter attempts_;
  PermitManager keeper_;
  std::map<std::string, std::vector<usage::JobLabel>> labels_;  ///< Queued, by GPU.
  std::map<std::string, bool> labelled_;                        ///< By job name.
  std::string kept_;
  std::string trouble_;
  TickMillis hold_next_;
  TickMillis settle_next_;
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

Outcome<void> keep_permits(const EnforcingOptions& options, EnforcingPeers peers,
                           const std::stop_token& stop) {
  DAYMARK_TRY(StateDirectory folder, StateDirectory::open(options.folder, *peers.random));
  DAYMARK_TRY(JobPrograms programs, JobPrograms::open(options.settings.programs));
  // A crash can leave the file incomplete. In that case the governors still know the permits.
  GateState before = read_gate_state(options.folder).value_or(GateState{});
  Enforcing(options, peers, std::move(folder), std::move(programs)).run(std::move(before), stop);
  return {};
}

}  // namespace daymark::permits
