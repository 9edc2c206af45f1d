#include <algorithm>
#include <future>
#include <map>

#include "daymark/agent/metering/meter_core_internal.h"
#include "daymark/agent/metering/metering_state.h"
#include "daymark/device/errors.h"
#include "daymark/device/matching.h"

namespace daymark::agent {

namespace {

constexpr Millis condition_period = seconds(10);
/// A driver that has not opened after this time counts as hanging, although it may still succeed.
constexpr Millis opening_patience = seconds(10);

}  // namespace

MeterCore::MeterCore(LiveMeterOptions options, std::vector<JobAccount> accounts, Clock& clock)
    : options_(std::move(options)),
      clock_(clock),
      start_(clock.tick()),
      sources_(std::max<std::size_t>(options_.sources.size(), 1)) {
  for (const MeteredChip& metered : options_.chips) {
    Chip& chip = chips_.emplace_back(std::move(accounts.at(chips_.size())));
    const auto source =
        std::ranges::find(options_.sources, vendor_of_model(metered.model), &DriverSource::vendor);
    if (source != options_.sources.end())
      chip.source = static_cast<std::size_t>(source - options_.sources.begin());
    chip.waiting_since = start_;
    chip.is_extra = metered.is_extra;
    if (chip.is_extra) chip.state = refuse(errc::device_extra_entry, {});
  }
  for (Source& source : sources_)
    source.open_at = start_;
}

MeterCore::Binding MeterCore::binding_of(std::size_t chip) {
  const MutexLock guard(mutex_);
  Chip& own = chips_.at(chip);
  own.is_due = false;
  if (own.successor.session && (!own.card.session || clock_.tick() >= own.successor_at))
    own.card = std::exchange(own.successor, {});
  return own.card;
}

MeterCore::Answers MeterCore::ask(const Binding& card, bool needs_job) const {
  Answers out{card.driver->sample(card.number), {}};
  if (!out.sample) return out;
  out.sample->gpu = 0;
  out.sample->at = clock_.tick() - start_;  // A driver's own time restarts with the driver.
  if (needs_job && options_.job) out.job = options_.job(*card.driver, card.number);
  return out;
}

void MeterCore::sample(std::size_t chip) {
  const Binding card = binding_of(chip);
  const JobId gated = options_.gated_job && !options_.holder ? options_.gated_job(chip) : JobId{};
  std::optional<Answers> answers;
  if (card.session) answers = ask(card, gated == JobId{} && !options_.holder);
  device::Driver* const answering = answers && answers->sample ? card.driver : nullptr;
  const JobId holder = options_.holder ? options_.holder(chip, answering, card.number) : JobId{};
  MutexLock lock(mutex_);
  Chip& own = chips_[chip];
  if (options_.holder) own.job = holder;
  if (options_.holder && answers) answers->job = holder;
  // The driver may have been released during the call.
  const bool is_current = answers && own.card.session == card.session;
  const bool is_sampled = is_current && answers->sample;
  if (is_sampled) {
    record_sample(own, *answers, gated);
  } else {
    if (is_current) record_failure(own, answers->sample.error());
    record_gap(chip, gated);
  }
  const bool needs_condition =
      is_sampled && (!own.condition_at || clock_.tick() - *own.condition_at >= condition_period);
  lock.unlock();
  if (needs_condition) refresh_condition(chip);
  report_change(chip);
}

void MeterCore::record_sample(Chip& chip, const Answers& answers, const JobId& gated) {
  chip.reading.sample = *answers.sample;
  chip.reading.number = chip.card.number;
  chip.job = answers.job;
  chip.state = chip.account.add(*answers.sample, gated == JobId{} ? answers.job : gated);
  chip.is_started = true;
  if (std::exchange(chip.waiting_since, std::nullopt)) changed_.notify_all();
}

void MeterCore::record_failure(Chip& chip, const Failure& failure) {
  // A hanging call may still return, so the GPU keeps its driver.
  if (failure.error.code != errc::device_hanging) {
    chip.card = {};
    Source& source = sources_[chip.source];
    if (chip.state) {
      source.open_at = clock_.tick();
      source.pause = Source().pause;
    }
  }
  chip.state = std::unexpected(failure);
  if (std::exchange(chip.waiting_since, std::nullopt)) changed_.notify_all();
}

/// A sample without values makes the time on both sides of it a gap. The records of a gap are
/// therefore written while it lasts, and do not depend on the GPU's return.
void MeterCore::record_gap(std::size_t chip, const JobId& gated) {
  Chip& own = chips_[chip];
  if (own.is_absent || own.is_extra || options_.chips[chip].retired) return;
  const TickMillis now = clock_.tick();
  if (own.waiting_since && now - *own.waiting_since > opening_patience) {
    own.state = refuse(errc::device_hanging, {}, "the library has not finished initialising");
    own.waiting_since.reset();
  }
  if (own.state && own.waiting_since && !is_stopped_) return;
  const JobId job = gated == JobId{} ? own.job : gated;
  usage::Sample unknown;
  if (!std::exchange(own.is_started, true)) (void)own.account.add(unknown, job);
  unknown.at = now - start_;
  (void)own.account.add(unknown, job);
}

void MeterCore::refresh_condition(std::size_t chip) {
  MutexLock lock(mutex_);
  const Binding card = chips_.at(chip).card;
  lock.unlock();
  if (!card.session) return;
  const Outcome<device::Condition> condition = card.driver->condition(card.number);
  lock.lock();
  chips_[chip].reading.condition = condition.value_or(device::Condition{});
  chips_[chip].condition_at = clock_.tick();
}

void MeterCore::report_change(std::size_t chip) {
  MutexLock lock(mutex_);
  Chip& own = chips_[chip];
  const Errc code = own.state ? Errc{} : own.state.error().error.code;
  if (std::exchange(own.reported, code) == code || !options_.on_change) return;
  const Outcome<void> changed = own.state;
  lock.unlock();
  options_.on_change(chip, changed);
}

bool MeterCore::wait_for_sample(std::size_t chip, Time time) {
  MutexLock lock(mutex_);
  if (!chips_[chip].is_due && std::exchange(chips_[chip].is_awaited, false)) changed_.notify_all();
  changed_.wait_until(lock.native(), time, [&]() DAYMARK_REQUIRES(mutex_) {
    return is_stopped_ || chips_[chip].is_due;
  });
  return !is_stopped_;
}

void MeterCore::wait_for_first_samples(Time time) {
  const auto is_waiting = [](const Chip& chip) { return chip.waiting_since.has_value(); };
  MutexLock lock(mutex_);
  changed_.wait_until(lock.native(), time, [&]() DAYMARK_REQUIRES(mutex_) {
    return std::ranges::none_of(chips_, is_waiting);
  });
}

void MeterCore::wait_for_new_samples(const std::stop_token& stop) {
  MutexLock lock(mutex_);
  changed_.wait(lock.native(), stop, [&]() DAYMARK_REQUIRES(mutex_) {
    return std::ranges::none_of(sources_, &Source::is_claimed);
  });
  for (Chip& chip : chips_)
    chip.is_due = chip.is_awaited = true;
  changed_.notify_all();
  changed_.wait(lock.native(), stop, [&]() DAYMARK_REQUIRES(mutex_) {
    return std::ranges::none_of(chips_, &Chip::is_awaited);
  });
}

void MeterCore::stop() {
  const MutexLock guard(mutex_);
  is_stopped_ = true;
  drop_drivers();
  changed_.notify_all();
}

Outcome<std::vector<governor::UsageRequest>> MeterCore::take(std::size_t chip,
                                                             const JobId& otherwise) {
  const MutexLock guard(mutex_);
  Chip& own = chips_.at(chip);
  std::vector<governor::UsageRequest> out = own.account.take(otherwise);
  if (options_.on_activity) options_.on_activity(chip, own.account.taken_activity());
  if (out.empty() && is_metering_fault(own.state)) return std::unexpected(own.state.error());
  return out;
}

Outcome<void> MeterCore::state(std::size_t chip) const {
  const MutexLock guard(mutex_);
  return chips_.at(chip).state;
}

std::optional<ChipReading> MeterCore::look(std::size_t chip) const {
  const MutexLock guard(mutex_);
  const Chip& own = chips_.at(chip);
  return own.state && !own.waiting_since ? std::optional(own.reading) : std::nullopt;
}

bool MeterCore::is_absent(std::size_t chip) const {
  const MutexLock guard(mutex_);
  return chips_.at(chip).is_absent;
}

void MeterCore::close() {
  const MutexLock guard(mutex_);
  for (std::size_t i = 0; i < chips_.size(); ++i) {
    if (!chips_[i].state || chips_[i].waiting_since) record_gap(i, {});
    chips_[i].account.close();
  }
}

namespace {

/// Attempts to find a missing GPU become rare, because starting a vendor's library takes tenths of
/// a second of processor time.
constexpr Millis longest_open_pause = minutes(5);

template <class T>
bool is_hanging(const Outcome<T>& outcome) {
  return !outcome && outcome.error().error.code == errc::device_hanging;
}

/// A trial sample shows that the GPU works, and starts the measurement of its tensor activity.
Outcome<device::Identity> identify_card(device::Driver* driver, unsigned number, bool with_trial) {
  DAYMARK_TRY(device::Identity out, driver->identify(number));
  if (with_trial) DAYMARK_CHECK(driver->sample(number));
  return out;
}

std::vector<device::GpuMatch> match_metered(const std::vector<MeteredChip>& chips,
                                            const std::vector<device::Identity>& cards) {
  std::vector<device::EnrolledGpu> enrolled;
  enrolled.reserve(chips.size());
  for (const MeteredChip& chip : chips)
    enrolled.push_back({chip.serial, chip.uuid, chip.pci, chip.retired});
  return device::match_gpus(enrolled, cards);
}

bool has_driver_for(const Drivers& drivers, const device::Identity& seen, const MeteredChip& chip) {
  const std::string_view vendor = seen.vendor.empty() ? vendor_of_model(chip.model) : seen.vendor;
  return std::ranges::any_of(drivers, [&](const auto& driver) { return driver->name() == vendor; });
}

}  // namespace

std::string_view vendor_of_model(std::string_view model) {
  if (model.contains("Ascend") || model.starts_with("910") || model.starts_with("310"))
    return "ascend";
  return model.contains("AMD") || model.contains("Instinct") ? "amd" : "nvidia";
}

/// An absent GPU and an extra entry keep their state until a driver lists them.
void MeterCore::set_failure(Chip& chip, Failure failure) {
  if (!chip.is_absent && !chip.is_extra) chip.state = std::unexpected(std::move(failure));
  chip.waiting_since.reset();
  chip.is_due = true;
  changed_.notify_all();
}

void MeterCore::drop_drivers() {
  for (Chip& chip : chips_)
    chip.card = chip.successor = {};
  for (Source& source : sources_) {
    source.waiting.reset();
    for (const std::shared_ptr<Session>& session : source.sessions)
      session->stop.request_stop();
  }
}

void MeterCore::follow_release() {
  if (!options_.check_not_released) return;
  const Outcome<void> allowed = options_.check_not_released();
  const MutexLock guard(mutex_);
  const bool was_released = std::exchange(is_released_, !allowed);
  if (is_released_ && !was_released) drop_drivers();
  if (is_released_) {
    // The detail has the end of the release, so an extension is reported as a change.
    if (was_released && allowed.error().detail == release_detail_) return;
    release_detail_ = allowed.error().detail;
    for (Chip& chip : chips_) {
      if (chip.reported == allowed.error().error.code) chip.reported = {};
      set_failure(chip, allowed.error());
    }
  }
  if (!was_released || is_released_) return;
  for (Chip& chip : chips_)
    chip.waiting_since = clock_.tick();
  for (Source& source : sources_) {
    source.open_at = clock_.tick();
    source.pause = Source().pause;
  }
}

/// A GPU that has never been seen is also looked for in the other vendors' drivers that are closed.
bool MeterCore::needs(const Chip& chip, std::size_t source) const {
  if (chip.card.session || chip.successor.session || (chip.is_extra && chip.was_seen)) return false;
  return chip.source == source || (!chip.was_seen && sources_[source].sessions.empty());
}

bool MeterCore::is_open_due(std::size_t source) const {
  return !is_released_ && !is_stopped_ && clock_.tick() >= sources_[source].open_at &&
         std::ranges::any_of(chips_, [&](const Chip& chip)
                                         DAYMARK_REQUIRES(mutex_) { return needs(chip, source); });
}

bool MeterCore::claim_maintenance(std::size_t source) {
  const auto is_unused = [](const std::shared_ptr<Session>& one) { return one.use_count() == 1; };
  const MutexLock guard(mutex_);
  Source& own = sources_.at(source);
  if (own.is_claimed) return false;
  own.is_claimed = is_open_due(source) || std::ranges::any_of(own.sessions, is_unused);
  return own.is_claimed;
}

void MeterCore::maintain(std::size_t source) {
  const auto needs_new_session = [&](const Chip& chip) DAYMARK_REQUIRES(mutex_) {
    return needs(chip, source) && !is_hanging(chip.state);
  };
  MutexLock lock(mutex_);
  Source& own = sources_.at(source);
  const bool is_due = is_open_due(source);
  const bool reopens = is_due && (!own.waiting || std::ranges::any_of(chips_, needs_new_session));
  std::shared_ptr<Session> waiting = is_due && !reopens ? own.waiting : nullptr;
  // A library in this process starts afresh only after all its users have closed it.
  if (reopens && !is_concurrent()) drop_drivers();
  lock.unlock();
  close_unused(source);
  if (reopens) open(source);
  if (waiting) survey(source, std::exchange(waiting, nullptr));
  close_unused(source);
  lock.lock();
  own.is_claimed = false;
  changed_.notify_all();
}

void MeterCore::close_unused(std::size_t source) {
  std::vector<std::shared_ptr<Session>> unused;  // They are destroyed after the mutex is unlocked.
  const MutexLock guard(mutex_);
  for (std::shared_ptr<Session>& session : sources_[source].sessions)
    if (session.use_count() == 1) unused.push_back(std::move(session));
  std::erase(sources_[source].sessions, nullptr);
}

Outcome<Drivers> MeterCore::open_drivers(std::size_t source, const Session& session) const {
  if (!is_concurrent()) return options_.open();
  Drivers out;
  DAYMARK_TRY(out.emplace_back(), options_.sources[source].open(session.stop.get_token()));
  return out;
}

/// The GPUs that still work keep their session meanwhile.
void MeterCore::open(std::size_t source) {
  const auto session = std::make_shared<Session>();
  MutexLock lock(mutex_);
  if (is_released_ || is_stopped_) return;
  Source& own = sources_[source];
  own.sessions.push_back(session);
  lock.unlock();
  Outcome<Drivers> opened = open_drivers(source, *session);
  if (opened) session->drivers = std::move(*opened);
  for (const std::unique_ptr<device::Driver>& driver : session->drivers) {
    for (unsigned number = 0; number < driver->chips(); ++number)
      session->cards.push_back({driver.get(), number, std::nullopt});
  }
  lock.lock();
  if (session->stop.stop_requested()) return;
  own.open_at =
      clock_.tick() + std::exchange(own.pause, std::min(own.pause + own.pause, longest_open_pause));
  if (opened) {
    lock.unlock();
    survey(source, session);
    return;
  }
  for (Chip& chip : chips_)
    if (chip.source == source && needs(chip, source)) set_failure(chip, opened.error());
}

/// Identifies the cards that are still unknown. Those that have answered are put to use after a
/// second, without waiting for the others.
void MeterCore::survey(std::size_t source, const std::shared_ptr<Session>& session) {
  const auto has_driver = [&](const Chip& chip) {
    return chip.source == source && chip.card.session;
  };
  MutexLock lock(mutex_);
  const bool with_trial = std::ranges::any_of(chips_, has_driver);
  lock.unlock();
  const std::launch policy = is_concurrent() ? std::launch::async : std::launch::deferred;
  std::map<Card*, std::future<Outcome<device::Identity>>> asked;
  for (Card& card : session->cards) {
    if (card.identity && *card.identity) continue;
    asked[&card] = std::async(policy, identify_card, card.driver, card.number, with_trial);
  }
  do {
    const Time end = std::chrono::steady_clock::now() + std::chrono::seconds(1);
    for (auto& [card, answer] : asked)
      if (answer.wait_until(end) != std::future_status::timeout) card->identity = answer.get();
    std::erase_if(asked, [](const auto& entry) { return !entry.second.valid(); });
    const MutexLock guard(mutex_);
    if (session->stop.stop_requested()) continue;
    bind(source, session);
    if (asked.empty()) explain_missing(source, session);
  } while (!asked.empty());
}

/// If the session has a GPU that was missing, it takes over all GPUs that it has.
void MeterCore::bind(std::size_t source, const std::shared_ptr<Session>& session) {
  std::vector<const Card*> cards;
  std::vector<device::Identity> identities;
  for (const Card& card : session->cards) {
    if (!card.identity || !*card.identity) continue;
    cards.push_back(&card);
    identities.push_back(**card.identity);
  }
  const std::vector<device::GpuMatch> matches = match_metered(options_.chips, identities);
  const bool lists_all = cards.size() == session->cards.size();
  bool takes_over = false;
  for (std::size_t i = 0; i < chips_.size(); ++i) {
    Chip& chip = chips_[i];
    takes_over = takes_over || (matches[i].meters && !chip.card.session);
    // The older session's index for a GPU that is gone may now be that of another GPU.
    if (lists_all && chip.source == source && !matches[i].card) chip.card = chip.successor = {};
  }
  for (std::size_t i = 0; i < chips_.size(); ++i) {
    Chip& chip = chips_[i];
    const bool is_bound = chip.card.session == session || chip.successor.session == session;
    if (!matches[i].card || (matches[i].meters && (is_bound || !takes_over))) continue;
    chip.source = source;
    chip.was_seen = true;
    chip.is_absent = chip.is_extra = false;
    if (matches[i].is_extra()) {
      chip.card = chip.successor = {};
      set_failure(chip, Failure(errc::device_extra_entry, {}));
      chip.is_extra = true;
      continue;
    }
    const Card& card = *cards[*matches[i].card];
    chip.reading.identity = **card.identity;
    chip.successor = {session, card.driver, card.number};
    chip.successor_at = clock_.tick() + Millis{options_.period.value / 2};
    chip.is_due = !chip.card.session;
  }
  changed_.notify_all();
}

/// Sets the state of the GPUs that a completely surveyed session does not have.
void MeterCore::explain_missing(std::size_t source, const std::shared_ptr<Session>& session) {
  std::vector<Failure> failures;
  for (const Card& card : session->cards)
    if (!*card.identity) failures.push_back(card.identity->error());
  sources_[source].waiting.reset();
  std::size_t missing = 0;
  for (std::size_t i = 0; i < chips_.size(); ++i) {
    Chip& chip = chips_[i];
    if (chip.source != source) continue;
    if (is_hanging(chip.state) && chip.card.session && chip.card.session != session) ++missing;
    if (!needs(chip, source)) continue;
    if (!failures.empty()) {
      // A card that fails cannot be identified, but GPUs are enrolled in the driver's order.
      set_failure(chip, failures[std::min(missing, failures.size() - 1)]);
      if (!chip.is_absent && !chip.is_extra) ++missing;
      if (is_hanging(chip.state)) sources_[source].waiting = session;
      continue;
    }
    set_failure(chip, Failure(errc::device_absent, options_.chips[i].serial));
    chip.is_absent = has_driver_for(session->drivers, chip.reading.identity, options_.chips[i]);
  }
}

}  // namespace daymark::agent
