#include "daymark/gate/permits/permit_manager.h"

#include <algorithm>
#include <ranges>

#include "daymark/gate/job_freezer.h"
#include "daymark/governor/errors.h"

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
  const bool is_open = peers_.chips->all_observe();
  if (is_mode_applied_ && is_open == is_open_) return;
  const Outcome<void> done = peers_.gate->open_to_all(is_open);
  log_failure(done, "");
  is_mode_applied_ = done.has_value();
  is_open_ = is_open;
  if (is_mode_applied_) peers_.note({is_open ? PermitEvent::open : PermitEvent::closed});
}

void PermitManager::update_jobs(const std::vector<FoundJob>& jobs) {
  now_ = peers_.clock->tick();
  for (auto at = jobs_.begin(); at != jobs_.end();) {
    const bool is_here = std::ranges::binary_search(jobs, at->first, {}, &FoundJob::name);
    if (!is_here) remove_job(at->second);
    at = is_here ? std::next(at) : jobs_.erase(at);
  }
  // Jobs that are waiting for a GPU take precedence over new jobs.
  for (auto& [name, state] : jobs_)
    tick_job(state);
  for (const FoundJob& job : jobs) {
    const auto known = jobs_.find(job.name);
    if (known == jobs_.end()) {
      add_job(job);
    } else if (known->second.job != job) {
      update_cgroups(known->second, job);
    }
  }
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
    state.stop_began = now_;
    state.stage = before.stage;
  }
  tick_job(jobs_.emplace(job.name, std::move(state)).first->second);
}

/// Handles the creation or removal of the job's cgroups or their direct children.
void PermitManager::update_cgroups(JobState& state, const FoundJob& job) {
  const FoundJob before = std::exchange(state.job, job);
  for (const JobCgroup& group : before.groups) {
    const bool remains =
        std::ranges::find(job.groups, group.id, &JobCgroup::id) != job.groups.end();
    if (!remains) log_failure(peers_.gate->permit(group.id, {}), job.name);
  }
  if (state.has_permit) put_permit(job, state.expires - now_);
  if (state.stage == gate::StopStage::frozen) log_failure(peers_.work->freeze(job), job.name);
  state.slow_poll_from = now_ + startup_period;
  state.request.is_open = true;
  tick_job(state);
}

void PermitManager::remove_job(JobState& state) {
  put_permit(state.job, {});
  peers_.chips->end(state.id);
  if (peers_.count) (void)peers_.count(state.job.name, {});
  if (state.had_permit) peers_.note({PermitEvent::gone, state.job.name, state.chips});
}

void PermitManager::put_permit(const FoundJob& job, Millis life) {
  for (const JobCgroup& group : job.groups)
    log_failure(peers_.gate->permit(group.id, life), job.name);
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
    put_permit(state.job, settings_.permit);
    state.next_request = now_ + half_of(settings_.permit);
    return;
  }
  if (state.request.chips == 0) return;
  const bool may_succeed_now =
      state.reason != Errc{} && state.changes_at_refusal != peers_.chips->changes();
  if (now_ >= state.next_request || may_succeed_now) request_permit(state, false);
  if (state.has_permit && now_ >= state.expires) {
    state.has_permit = false;
    state.stop_began = now_;
    peers_.note({.event = PermitEvent::ended,
                 .job = state.job.name,
                 .chips = state.chips,
                 .reason = state.reason});
  }
  const bool is_over = state.had_permit && !state.has_permit;
  if (is_over && !is_open_) stop_job(state);
  if (is_open_) resume_job(state);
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
  state.request = need;
  if (need.is_keeper) peers_.chips->end(state.id);
  if (!is_new && need.chips > 0) request_permit(state, true);
}

void PermitManager::request_permit(JobState& state, bool has_changed) {
  Outcome<GpuGrant> grant =
      peers_.chips->get({state.id, state.request, settings_.permit, has_changed});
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
  return peers_.count(state.job.name, {static_cast<std::uint32_t>(own), state.request.world});
}

void PermitManager::accept_grant(JobState& state, const GpuGrant& grant) {
  put_permit(state.job, grant.life);
  const bool is_change = !state.has_permit || state.chips != grant.chips;
  state.chips = grant.chips;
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
  state.next_request = now_ + std::clamp(left, shortest_retry, longest_retry);
  state.changes_at_refusal = peers_.chips->changes();
  state.reason = code;
  if (is_change) {
    peers_.note({.event = PermitEvent::refused,
                 .job = state.job.name,
                 .detail = why.subject,
                 .reason = code});
  }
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
