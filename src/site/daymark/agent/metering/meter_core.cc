#include <algorithm>

#include "daymark/agent/metering/meter_core_internal.h"
#include "daymark/agent/metering/metering_state.h"
#include "daymark/device/errors.h"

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

}  // namespace daymark::agent
