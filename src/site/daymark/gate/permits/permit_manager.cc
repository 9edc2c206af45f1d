#include "daymark/gate/permits/permit_manager.h"

#include <algorithm>
#include <ranges>

#include "daymark/base/error_table.h"
#include "daymark/gate/job_freezer.h"
#include "daymark/governor/errors.h"
#include "daymark/net/errors.h"

namespace daymark::permits {

namespace {

constexpr Millis governor_poll_interval = seconds(1);
/// A container's devices usually appear within a second. This allows for slow ones.
constexpr Millis startup_period = seconds(10);
constexpr Millis request_poll_interval = seconds(10);
constexpr Millis provisional_poll_interval = seconds(1);
/// The delay after a refusal if no GPU has changed. Governors count every refusal.
constexpr Millis shortest_retry = seconds(1);
constexpr Millis longest_retry = seconds(30);
/// Permits get shorter as an announced suspension or expiry approaches.
constexpr Millis shortest_renewal{500};

Millis half_of(Millis span) {
  return {span.value / 2};
}

bool overlap(const GpuRequest& one, const GpuRequest& other) {
  return std::ranges::find_first_of(one.gpus, other.gpus) != one.gpus.end() ||
         std::ranges::find_first_of(one.named, other.named) != one.named.end();
}

}  // namespace

void PermitManager::log_failure(const Outcome<void>& done, const std::string& job) {
  if (done) return;
  PermitLogEntry note{PermitEvent::trouble, job};
  note.detail = done.error().subject + " " + done.error().detail;
  note.reason = done.error().error.code;
  peers_.note(note);
}

void PermitManager::resume(std::vector<JobRecord> saved) {
  for (JobRecord& one : saved)
    restored_.insert_or_assign(one.name, std::move(one));
}

std::vector<JobRecord> PermitManager::records() const {
  std::vector<JobRecord> out;
  for (const auto& [name, state] : jobs_) {
    if (state.request.chips == 0) continue;
    out.push_back({name, state.id, state.chips, state.expires_wall, state.stage, state.reason});
  }
  return out;
}

bool PermitManager::has_starting_job() const {
  return std::ranges::any_of(jobs_ | std::views::values, [&](const JobState& state) {
    return state.request.is_open && now_ < state.slow_poll_from;
  });
}

void PermitManager::poll_governors() {
  if (governors_polled_at_ && now_ - *governors_polled_at_ < governor_poll_interval) return;
  governors_polled_at_ = now_;
  peers_.chips->look();
  const bool is_open = peers_.observes || peers_.chips->all_observe();
  follow_opening(is_open || (peers_.is_opened && peers_.is_opened()));
  if (is_mode_applied_ && is_open == is_open_) return;
  const Outcome<void> done = peers_.gate->open_to_all(is_open);
  log_failure(done, "");
  is_mode_applied_ = done.has_value();
  is_open_ = is_open;
  if (is_mode_applied_) peers_.note({is_open ? PermitEvent::open : PermitEvent::closed});
}

/// When the gate closes, each job without a permit is checked again and gets its full drain time.
void PermitManager::follow_opening(bool is_lenient) {
  if (!std::exchange(is_lenient_, is_lenient) || is_lenient) return;
  for (JobState& state : jobs_ | std::views::values) {
    if (!state.has_permit) state.stop_began = state.next_request = now_;
  }
}

void PermitManager::update_jobs(const std::vector<FoundJob>& jobs) {
  now_ = peers_.clock->tick();
  for (auto at = jobs_.begin(); at != jobs_.end();) {
    const bool is_here = std::ranges::binary_search(jobs, at->first, {}, &FoundJob::name);
    if (!is_here) remove_job(at->second);
    at = is_here ? std::next(at) : jobs_.erase(at);
  }
  // The governors still have the permits of jobs that exited while no gate was running.
  std::erase_if(restored_, [&](const auto& saved) {
    const bool is_here = std::ranges::binary_search(jobs, saved.first, {}, &FoundJob::name);
    if (!is_here) peers_.chips->end(saved.second.id);
    return !is_here;
  });
  // Jobs that are waiting for a GPU take precedence over new jobs.
  for (auto& [name, state] : jobs_)
    tick_job(state);
  for (const FoundJob& job : jobs) {
    const auto known = jobs_.find(job.name);
    if (known == jobs_.end()) {
      if (job.chips == 0) add_job(job);
    } else if (known->second.job != job) {
      update_cgroups(known->second, job);
    }
  }
  // Services come last, so that they do not take a GPU that a scheduler has given to a job.
  for (const FoundJob& job : jobs)
    if (!jobs_.contains(job.name)) add_job(job);
}

void PermitManager::add_job(const FoundJob& job) {
  JobState state;
  state.job = job;
  state.id = peers_.id_of(job.name);
  state.slow_poll_from = now_ + startup_period;
  if (const auto found = restored_.find(job.name); found != restored_.end()) {
    const JobRecord before = std::move(found->second);
    restored_.erase(found);
    state.expires_wall = before.until;
    state.had_permit = before.until.value != 0;
    state.expires = now_ + (before.until - peers_.clock->now());
    state.has_permit = state.had_permit && state.expires > now_;
    state.chips = before.chips;
    const bool was_stopping = before.stage != gate::StopStage::none && !state.has_permit;
    state.stop_began = was_stopping ? state.expires : now_;
    state.stage = before.stage;
  }
  JobState& added = jobs_.emplace(job.name, std::move(state)).first->second;
  const bool was_frozen = added.stage == gate::StopStage::frozen;
  tick_job(added);
  // An earlier version may have given GPUs to a privileged pod, and frozen it.
  if (added.had_permit && added.request.chips == 0) {
    resume_job(added);
    if (!added.request.is_open) release(added);
    return;
  }
  // After a reboot the cgroups are new, and the governors may not be running yet.
  const bool is_unrenewed = added.has_permit && added.reason != Errc{};
  const auto is_saved = [&](const std::string& gpu) {
    return std::ranges::find(added.chips, gpu) != added.chips.end();
  };
  if (is_unrenewed && std::ranges::all_of(added.request.gpus, is_saved))
    put_permit(added, added.expires - now_);
  if (was_frozen && added.stage == gate::StopStage::frozen)
    log_failure(peers_.work->freeze(job), job.name);
}

/// Handles the creation or removal of the job's cgroups or their direct children.
void PermitManager::update_cgroups(JobState& state, const FoundJob& job) {
  const FoundJob before = std::exchange(state.job, job);
  for (const JobCgroup& group : before.groups) {
    const bool remains =
        std::ranges::find(job.groups, group.id, &JobCgroup::id) != job.groups.end();
    if (!remains) log_failure(peers_.gate->permit(group.id, {}), job.name);
  }
  if (state.has_permit) put_permit(state, state.expires - now_);
  if (state.stage == gate::StopStage::frozen) log_failure(peers_.work->freeze(job), job.name);
  state.slow_poll_from = now_ + startup_period;
  state.request.is_open = true;
  tick_job(state);
}

void PermitManager::remove_job(JobState& state) {
  put_permit(state, {});
  peers_.chips->end(state.id);
  if (peers_.count) (void)peers_.count(state.job.name, {});
  if (state.had_permit) peers_.note({PermitEvent::gone, state.job.name, state.chips});
}

/// Resets a job that still exists, as if it had never had a GPU.
void PermitManager::release(JobState& state) {
  resume_job(state);
  remove_job(state);
  JobState fresh;
  fresh.job = state.job;
  fresh.id = state.id;
  fresh.slow_poll_from = state.slow_poll_from;
  fresh.polled_at = now_;
  state = std::move(fresh);
}

/// A scheduler can give a GPU to the next job before it removes the previous job's cgroup.
void PermitManager::release_predecessors(const JobState& state) {
  for (JobState& other : jobs_ | std::views::values) {
    if (&other == &state || !other.has_permit || !overlap(other.request, state.request)) continue;
    if (peers_.need(other.job).chips == 0) release(other);
  }
}

void PermitManager::put_permit(const JobState& state, Millis life) {
  std::vector<kernel::DeviceNumber> excluded;
  if (peers_.excluded && !state.chips.empty())
    excluded = peers_.excluded(state.request, state.chips);
  for (const JobCgroup& group : state.job.groups)
    log_failure(peers_.gate->permit_except(group.id, life, excluded), state.job.name);
}

void PermitManager::rewrite_permits() {
  now_ = peers_.clock->tick();
  for (const JobState& state : jobs_ | std::views::values)
    if (state.has_permit) put_permit(state, state.expires - now_);
}

void PermitManager::tick() {
  now_ = peers_.clock->tick();
  poll_governors();
  for (auto& [name, state] : jobs_)
    tick_job(state);
}

void PermitManager::tick_job(JobState& state) {
  if (!state.job.is_keeper) poll_request(state);
  if (state.job.is_keeper || state.request.is_keeper) {
    if (now_ < state.next_request) return;
    put_permit(state, settings_.permit);
    state.next_request = now_ + half_of(settings_.permit);
    return;
  }
  if (state.request.chips == 0) return;
  const bool may_succeed_now =
      state.reason != Errc{} && state.changes_at_refusal != peers_.chips->changes();
  if (now_ >= state.next_request || may_succeed_now) request_permit(state, false);
  if (state.has_permit && now_ >= state.expires) end_permit(state);
  const bool is_over = state.had_permit && !state.has_permit;
  if (is_over && !is_lenient_) stop_job(state);
  if (is_lenient_) resume_job(state);
}

void PermitManager::end_permit(JobState& state) {
  state.has_permit = false;
  state.had_permit = true;
  state.stop_began = now_;
  state.expires_wall = peers_.clock->now();
  // The kernel has its own clock, by which the permit may not have expired yet.
  put_permit(state, {});
  // A stopped job must not keep its GPUs from a job that may use them.
  peers_.chips->end(state.id);
  peers_.note({.event = PermitEvent::ended,
               .job = state.job.name,
               .chips = state.chips,
               .reason = state.reason});
}

/// A container's devices are known only once it runs, and a pod can start more containers later.
void PermitManager::poll_request(JobState& state) {
  const bool is_new = !state.polled_at;
  const bool is_starting = state.request.is_open && now_ < state.slow_poll_from;
  const Millis every = state.request.is_open ? provisional_poll_interval : request_poll_interval;
  const bool is_due = !is_new && now_ - *state.polled_at >= every;
  if (!is_new && !is_starting && !is_due) return;
  state.polled_at = now_;
  const GpuRequest need = peers_.need(state.job);
  state.request.is_open = need.is_open;
  // A job keeps its GPUs when some of its processes exit.
  const bool is_less = !need.is_keeper && (need.chips < state.request.chips ||
                                           (!need.program && state.request.program));
  if (need == state.request || is_less) return;
  const bool is_corrected = !std::ranges::includes(need.gpus, state.request.gpus);
  if (need.is_keeper || is_corrected) release(state);
  state.request = need;
  if (!is_new && need.chips > 0) request_permit(state, true);
}

/// A job that has only shared device files open is taken to use the GPUs that it was given.
std::vector<std::string> PermitManager::gpus_in_use(const JobState& state) const {
  if (!state.request.accepts_any() || !peers_.has_gpu_open || !peers_.has_gpu_open(state.job))
    return {};
  const std::vector<std::string> open =
      peers_.open_gpus ? peers_.open_gpus(state.job) : state.chips;
  return open.empty() ? state.chips : open;
}

void PermitManager::request_permit(JobState& state, bool has_changed) {
  if (has_changed || !state.has_permit) release_predecessors(state);
  Outcome<GpuGrant> grant = peers_.chips->get(
      {state.id, state.request, settings_.permit, has_changed, gpus_in_use(state)});
  const Outcome<void> counted = grant ? count(state, grant->chips) : Outcome<void>();
  // The cluster quota does not stop a job that already has a permit.
  if (!counted && !state.has_permit) {
    peers_.chips->end(state.id);
    grant = std::unexpected(counted.error());
  }
  if (grant && grant->life.value > 0) {
    accept_grant(state, *grant);
  } else {
    accept_refusal(state, grant ? Failure(errc::gov_lapsed, "") : grant.error());
  }
}

/// A GPU that several jobs share is counted for only one of them.
Outcome<void> PermitManager::count(const JobState& state, const std::vector<std::string>& chips) {
  if (!peers_.count) return {};
  std::vector<std::string> others;
  for (const auto& [name, other] : jobs_) {
    if (&other == &state || !other.has_permit) continue;
    others.insert(others.end(), other.chips.begin(), other.chips.end());
  }
  const auto own = std::ranges::count_if(chips, [&](const std::string& chip) {
    return std::ranges::find(others, chip) == others.end();
  });
  if (own == 0) return {};
  return peers_.count(state.job.name, {static_cast<std::uint32_t>(own),
                                       peers_.chips->cards_of(state.request).world});
}

void PermitManager::accept_grant(JobState& state, const GpuGrant& grant) {
  const bool is_change = !state.has_permit || state.chips != grant.chips;
  state.chips = grant.chips;
  put_permit(state, grant.life);
  state.expires = now_ + grant.life;
  state.expires_wall = peers_.clock->now() + grant.life;
  state.next_request = now_ + std::max(half_of(grant.life), shortest_renewal);
  state.has_permit = state.had_permit = true;
  state.reason = {};
  if (is_change) {
    peers_.note({.event = PermitEvent::permitted,
                 .job = state.job.name,
                 .chips = grant.chips,
                 .life = grant.life,
                 .reason = grant.finding});
  }
  resume_job(state);
}

void PermitManager::accept_refusal(JobState& state, const Failure& why) {
  const Errc code = why.error.code;
  const bool is_change = state.reason != code && !state.has_permit;
  const Millis left = state.has_permit ? Millis{(state.expires - now_).value / 4} : longest_retry;
  const bool is_decision = entry_of(code).name.starts_with("gov_");
  const bool is_unreachable = entry_of(code).name.starts_with("net_") && code != errc::net_timeout;
  state.next_request =
      now_ + (is_unreachable ? shortest_retry : std::clamp(left, shortest_retry, longest_retry));
  state.changes_at_refusal = peers_.chips->changes();
  state.reason = code;
  if (is_change) {
    peers_.note({.event = PermitEvent::refused,
                 .job = state.job.name,
                 .detail = why.subject,
                 .reason = code});
  }
  // The job may have opened its GPU while the gate was open or not yet attached.
  const bool may_have_slipped =
      is_decision && code != errc::gov_other_job && !state.had_permit && !is_lenient_;
  if (may_have_slipped && peers_.has_gpu_open && peers_.has_gpu_open(state.job)) end_permit(state);
}

void PermitManager::stop_job(JobState& state) {
  const FoundJob& job = state.job;
  gate::StopActions actions;
  actions.request_checkpoint = [&] {
    const std::size_t signalled = peers_.work->ask_to_save(job);
    peers_.note({.event = PermitEvent::asked, .job = job.name, .processes = signalled});
  };
  actions.freeze = [&] {
    log_failure(peers_.work->freeze(job), job.name);
    peers_.note({PermitEvent::frozen, job.name});
  };
  actions.kill = [&] {
    log_failure(peers_.work->kill(job), job.name);
    peers_.note({PermitEvent::killed, job.name});
  };
  gate::advance_stop(state.stage, now_ - state.stop_began, settings_.ending, actions);
}

void PermitManager::resume_job(JobState& state) {
  gate::cancel_stop(state.stage, [&] {
    log_failure(peers_.work->thaw(state.job), state.job.name);
    peers_.note({PermitEvent::thawed, state.job.name});
  });
}

}  // namespace daymark::permits
