#include "daymark/gate/permits/permit_manager.h"

#include <algorithm>
#include <ranges>

#include "daymark/governor/errors.h"

namespace daymark::permits {

namespace {

constexpr Millis chips_every = seconds(1);
/// A container's devices usually appear within a second. This allows for slow ones.
constexpr Millis settling = seconds(10);
constexpr Millis need_every = seconds(10);
constexpr Millis open_need_every = seconds(1);
/// The delay after a refusal if no GPU has changed. Governors count every refusal.
constexpr Millis shortest_retry = seconds(1);
constexpr Millis longest_retry = seconds(30);
/// Permits get shorter as an announced suspension or expiry approaches.
constexpr Millis shortest_renewal{500};

Millis half_of(Millis span) {
  return {span.value / 2};
}

}  // namespace

EndingStage stage_after(Millis since, const EndingRules& rules) {
  if (since < rules.drain) return EndingStage::asked;
  const bool is_killed = rules.kill_after && since >= rules.drain + *rules.kill_after;
  if (is_killed) return EndingStage::killed;
  return rules.freeze ? EndingStage::frozen : EndingStage::asked;
}

void PermitManager::tell(const Outcome<void>& done, const std::string& job) {
  if (done) return;
  PermitLogEntry note{PermitEvent::trouble, job};
  note.detail = done.error().subject + " " + done.error().detail;
  note.reason = done.error().error.code;
  peers_.note(note);
}

void PermitManager::resume(std::vector<JobRecord> kept) {
  for (JobRecord& one : kept)
    resumed_.insert_or_assign(one.name, std::move(one));
}

std::vector<JobRecord> PermitManager::kept() const {
  std::vector<JobRecord> out;
  for (const auto& [name, charge] : charges_) {
    if (charge.need.chips == 0) continue;
    out.push_back({name, charge.id, charge.chips, charge.until_wall, charge.stage, charge.reason});
  }
  return out;
}

bool PermitManager::is_awaited() const {
  return std::ranges::any_of(charges_ | std::views::values, [&](const Charge& charge) {
    return charge.need.is_open && now_ < charge.settled;
  });
}

void PermitManager::look_at_chips() {
  if (looked_ && now_ - *looked_ < chips_every) return;
  looked_ = now_;
  peers_.chips->look();
  const bool is_open = peers_.chips->all_observe();
  if (is_told_ && is_open == is_open_) return;
  const Outcome<void> done = peers_.gate->open_to_all(is_open);
  tell(done, "");
  is_told_ = done.has_value();
  is_open_ = is_open;
  if (is_told_) peers_.note({is_open ? PermitEvent::open : PermitEvent::closed});
}

void PermitManager::see(const std::vector<FoundJob>& jobs) {
  now_ = peers_.clock->tick();
  for (auto at = charges_.begin(); at != charges_.end();) {
    const bool is_here = std::ranges::binary_search(jobs, at->first, {}, &FoundJob::name);
    if (!is_here) end(at->second);
    at = is_here ? std::next(at) : charges_.erase(at);
  }
  // Jobs that are waiting for a GPU take precedence over new jobs.
  for (auto& [name, charge] : charges_)
    tend(charge);
  for (const FoundJob& job : jobs) {
    const auto known = charges_.find(job.name);
    if (known == charges_.end()) {
      begin(job);
    } else if (known->second.job != job) {
      change(known->second, job);
    }
  }
}

void PermitManager::begin(const FoundJob& job) {
  Charge charge;
  charge.job = job;
  charge.id = peers_.id_of(job.name);
  charge.settled = now_ + settling;
  if (const auto found = resumed_.find(job.name); found != resumed_.end()) {
    const JobRecord before = std::move(found->second);
    resumed_.erase(found);
    charge.until_wall = before.until;
    charge.had_permit = before.until.value != 0;
    charge.until = now_ + (before.until - peers_.clock->now());
    charge.has_permit = charge.had_permit && charge.until > now_;
    charge.chips = before.chips;
    charge.over = now_;
    charge.stage = before.stage;
  }
  tend(charges_.emplace(job.name, std::move(charge)).first->second);
}

/// Handles the creation or removal of the job's cgroups or their direct children.
void PermitManager::change(Charge& charge, const FoundJob& job) {
  const FoundJob before = std::exchange(charge.job, job);
  for (const JobCgroup& group : before.groups) {
    const bool is_left =
        std::ranges::find(job.groups, group.id, &JobCgroup::id) != job.groups.end();
    if (!is_left) tell(peers_.gate->permit(group.id, {}), job.name);
  }
  if (charge.has_permit) put_permit(job, charge.until - now_);
  if (charge.stage == EndingStage::frozen) tell(peers_.work->freeze(job), job.name);
  charge.settled = now_ + settling;
  charge.need.is_open = true;
  tend(charge);
}

void PermitManager::end(Charge& charge) {
  put_permit(charge.job, {});
  peers_.chips->end(charge.id);
  if (peers_.count) (void)peers_.count(charge.job.name, {});
  if (charge.had_permit) peers_.note({PermitEvent::gone, charge.job.name, charge.chips});
}

void PermitManager::put_permit(const FoundJob& job, Millis life) {
  for (const JobCgroup& group : job.groups)
    tell(peers_.gate->permit(group.id, life), job.name);
}

void PermitManager::tend() {
  now_ = peers_.clock->tick();
  look_at_chips();
  for (auto& [name, charge] : charges_)
    tend(charge);
}

void PermitManager::tend(Charge& charge) {
  if (!charge.job.is_keeper) tend_need(charge);
  if (charge.job.is_keeper || charge.need.is_keeper) {
    if (now_ < charge.next) return;
    put_permit(charge.job, settings_.permit);
    charge.next = now_ + half_of(settings_.permit);
    return;
  }
  if (charge.need.chips == 0) return;
  const bool may_be_heard = charge.reason != Errc{} && charge.changes != peers_.chips->changes();
  if (now_ >= charge.next || may_be_heard) ask(charge, false);
  if (charge.has_permit && now_ >= charge.until) {
    charge.has_permit = false;
    charge.over = now_;
    peers_.note({.event = PermitEvent::ended,
                 .job = charge.job.name,
                 .chips = charge.chips,
                 .reason = charge.reason});
  }
  const bool is_over = charge.had_permit && !charge.has_permit;
  if (is_over && !is_open_) bring_to_end(charge);
  if (is_open_) go_on(charge);
}

/// A container's devices are known only once it runs, and a pod can start more containers later.
void PermitManager::tend_need(Charge& charge) {
  const bool is_new = !charge.looked;
  const bool is_settling = charge.need.is_open && now_ < charge.settled;
  const Millis every = charge.need.is_open ? open_need_every : need_every;
  const bool is_due = !is_new && now_ - *charge.looked >= every;
  if (!is_new && !is_settling && !is_due) return;
  charge.looked = now_;
  const GpuRequest need = peers_.need(charge.job);
  charge.need.is_open = need.is_open;
  // A job keeps its GPUs when some of its processes exit.
  const bool is_less =
      !need.is_keeper && (need.chips < charge.need.chips || (!need.program && charge.need.program));
  if (need == charge.need || is_less) return;
  charge.need = need;
  if (need.is_keeper) peers_.chips->end(charge.id);
  if (!is_new && need.chips > 0) ask(charge, true);
}

void PermitManager::ask(Charge& charge, bool is_other) {
  Outcome<GpuGrant> grant = peers_.chips->get({charge.id, charge.need, settings_.permit, is_other});
  const Outcome<void> counted = grant ? count(charge, grant->chips) : Outcome<void>();
  // The cluster quota does not stop a job that already has a permit.
  if (!counted && !charge.has_permit) {
    peers_.chips->end(charge.id);
    grant = std::unexpected(counted.error());
  }
  if (grant && grant->life.value > 0) {
    take(charge, *grant);
  } else {
    take_refusal(charge, grant ? Failure(errc::gov_lapsed, "") : grant.error());
  }
}

/// A GPU that several jobs share is counted for only one of them.
Outcome<void> PermitManager::count(const Charge& charge, const std::vector<std::string>& chips) {
  if (!peers_.count) return {};
  std::vector<std::string> others;
  for (const auto& [name, other] : charges_) {
    if (&other == &charge || !other.has_permit) continue;
    others.insert(others.end(), other.chips.begin(), other.chips.end());
  }
  const auto own = std::ranges::count_if(chips, [&](const std::string& chip) {
    return std::ranges::find(others, chip) == others.end();
  });
  if (own == 0) return {};
  return peers_.count(charge.job.name, {static_cast<std::uint32_t>(own), charge.need.world});
}

void PermitManager::take(Charge& charge, const GpuGrant& grant) {
  put_permit(charge.job, grant.life);
  const bool is_news = !charge.has_permit || charge.chips != grant.chips;
  charge.chips = grant.chips;
  charge.until = now_ + grant.life;
  charge.until_wall = peers_.clock->now() + grant.life;
  charge.next = now_ + std::max(half_of(grant.life), shortest_renewal);
  charge.has_permit = charge.had_permit = true;
  charge.reason = {};
  if (is_news) {
    peers_.note({.event = PermitEvent::permitted,
                 .job = charge.job.name,
                 .chips = grant.chips,
                 .life = grant.life,
                 .reason = grant.finding});
  }
  go_on(charge);
}

void PermitManager::take_refusal(Charge& charge, const Failure& why) {
  const Errc code = why.error.code;
  const bool is_news = charge.reason != code && !charge.has_permit;
  const Millis left = charge.has_permit ? Millis{(charge.until - now_).value / 4} : longest_retry;
  charge.next = now_ + std::clamp(left, shortest_retry, longest_retry);
  charge.changes = peers_.chips->changes();
  charge.reason = code;
  if (is_news) {
    peers_.note({.event = PermitEvent::refused,
                 .job = charge.job.name,
                 .detail = why.subject,
                 .reason = code});
  }
}

void PermitManager::bring_to_end(Charge& charge) {
  const EndingStage due = stage_after(now_ - charge.over, settings_.ending);
  if (due <= charge.stage) return;
  charge.stage = due;
  PermitLogEntry note{.job = charge.job.name};
  if (due == EndingStage::asked) {
    if (!settings_.ending.ask) return;
    note.event = PermitEvent::asked;
    note.processes = peers_.work->ask_to_save(charge.job);
  } else if (due == EndingStage::frozen) {
    note.event = PermitEvent::frozen;
    tell(peers_.work->freeze(charge.job), charge.job.name);
  } else {
    note.event = PermitEvent::killed;
    tell(peers_.work->kill(charge.job), charge.job.name);
  }
  peers_.note(note);
}

void PermitManager::go_on(Charge& charge) {
  const EndingStage before = std::exchange(charge.stage, EndingStage::none);
  if (before != EndingStage::frozen) return;
  tell(peers_.work->thaw(charge.job), charge.job.name);
  peers_.note({PermitEvent::thawed, charge.job.name});
}

}  // namespace daymark::permits
