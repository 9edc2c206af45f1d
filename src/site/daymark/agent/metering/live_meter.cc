#include "daymark/agent/metering/live_meter.h"

#include <algorithm>
#include <thread>

#include "daymark/agent/metering/meter_core_internal.h"
#include "daymark/base/loop_pacer.h"

namespace daymark::agent {

namespace {

MeterCore::Time steady_time_in(Millis span) {
  return std::chrono::steady_clock::now() + std::chrono::milliseconds(span.value);
}

/// The next multiple of `period` after `start`. All threads thus wake up together.
MeterCore::Time next_beat(MeterCore::Time start, Millis period) {
  const std::chrono::milliseconds step(std::max<std::int64_t>(period.value, 1));
  return start + ((std::chrono::steady_clock::now() - start) / step + 1) * step;
}

}  // namespace

void LiveMeter::Deleter::operator()(MeterCore* core) const {
  std::default_delete<MeterCore>()(core);
}

LiveMeter::LiveMeter(std::unique_ptr<MeterCore> core) : core_(core.release()) {}

Outcome<LiveMeter> LiveMeter::create(LiveMeterOptions options, Clock& clock) {
  std::vector<JobAccount> accounts;
  const UnixMillis now = clock.now();
  for (const MeteredChip& chip : options.chips) {
    DAYMARK_TRY(JobAccount account, JobAccount::create(chip.account, now));
    accounts.push_back(std::move(account));
  }
  return LiveMeter(std::make_unique<MeterCore>(std::move(options), std::move(accounts), clock));
}

void LiveMeter::sample() {
  core_->follow_release();
  for (std::size_t source = 0; source < core_->sources(); ++source)
    if (core_->claim_maintenance(source)) core_->maintain(source);
  for (std::size_t chip = 0; chip < chips(); ++chip)
    core_->sample(chip);
}

Outcome<std::vector<governor::UsageRequest>> LiveMeter::take(std::size_t chip,
                                                             const JobId& otherwise) {
  return core_->take(chip, otherwise);
}

Outcome<void> LiveMeter::state(std::size_t chip) const {
  return core_->state(chip);
}

std::optional<ChipReading> LiveMeter::look(std::size_t chip) {
  core_->refresh_condition(chip);
  return core_->look(chip);
}

bool LiveMeter::is_absent(std::size_t chip) const {
  return core_->is_absent(chip);
}

void LiveMeter::close() {
  core_->close();
}

std::size_t LiveMeter::chips() const {
  return core_->options().chips.size();
}

Millis LiveMeter::period() const {
  return core_->options().period;
}

struct RunningMeter::Core {
  explicit Core(LiveMeter chosen) : meter(std::move(chosen)), steps(*meter.core_) {
    if (!steps.is_concurrent()) {
      threads.emplace_back([this](const std::stop_token& stop) { sample_all(stop); });
      return;
    }
    threads.emplace_back([this](const std::stop_token& stop) { supervise(stop); });
    for (std::size_t chip = 0; chip < meter.chips(); ++chip)
      threads.emplace_back([this, chip] { sample_one(chip); });
  }

  bool pause_until_beat(Millis period, const std::stop_token& stop) {
    const auto left = next_beat(start, period) - std::chrono::steady_clock::now();
    return pacer.pause({std::chrono::ceil<std::chrono::milliseconds>(left).count()}, stop);
  }

  void sample_all(const std::stop_token& stop) {
    do {
      meter.sample();
    } while (pause_until_beat(meter.period(), stop));
  }

  void sample_one(std::size_t chip) {
    while (steps.wait_for_sample(chip, next_beat(start, meter.period())))
      steps.sample(chip);
  }

  /// Never calls a driver, so that a release takes effect even if every call hangs.
  void supervise(const std::stop_token& stop) {
    std::vector<std::jthread> maintainers(steps.sources());
    do {
      steps.follow_release();
      for (std::size_t source = 0; source < maintainers.size(); ++source) {
        if (!steps.claim_maintenance(source)) continue;
        maintainers[source] = std::jthread(&MeterCore::maintain, &steps, source);
      }
    } while (pause_until_beat(std::min(meter.period(), seconds(1)), stop));
  }

  LiveMeter meter;
  MeterCore& steps;
  MeterCore::Time start = std::chrono::steady_clock::now();
  LoopPacer pacer;
  std::once_flag stopped;
  std::vector<std::jthread> threads;  ///< Last, because they use all other members.
};

RunningMeter::RunningMeter(LiveMeter meter) : core_(std::make_unique<Core>(std::move(meter))) {}

RunningMeter::~RunningMeter() {
  core_->steps.stop();
}

void RunningMeter::wait_for_first_samples(Millis deadline) {
  core_->steps.wait_for_first_samples(steady_time_in(deadline));
}

void RunningMeter::sample_now(const std::stop_token& stop) {
  core_->pacer.run_pass(stop);
  if (core_->steps.is_concurrent()) core_->steps.wait_for_new_samples(stop);
}

Outcome<std::vector<governor::UsageRequest>> RunningMeter::take(std::size_t chip,
                                                                const JobId& otherwise) {
  return core_->steps.take(chip, otherwise);
}

Outcome<void> RunningMeter::state(std::size_t chip) const {
  return core_->steps.state(chip);
}

std::optional<ChipReading> RunningMeter::look(std::size_t chip) {
  return core_->steps.look(chip);
}

bool RunningMeter::is_absent(std::size_t chip) {
  return core_->steps.is_absent(chip);
}

void RunningMeter::stop() {
  std::call_once(core_->stopped, [this] {
    core_->threads.front().request_stop();
    core_->steps.stop();
    core_->threads.clear();
    core_->steps.close();
  });
}

MeterReading reading_of(const std::shared_ptr<RunningMeter>& meter, std::size_t chip) {
  return [meter, chip](const governor::Status& status) { return meter->take(chip, status.job); };
}

}  // namespace daymark::agent
