#include <algorithm>

#include "daymark/agent/meter.h"
#include "daymark/agent/metering_state.h"
#include "daymark/base/mutex.h"
#include "daymark/node/installation/gpu_list.h"
#include "daymark/node/job_claims.h"
#include "daymark/node/metering_internal.h"

namespace daymark::node {

namespace {

/// The first round should know which GPUs are absent, but must not wait for a hanging driver.
constexpr Millis first_sample_deadline = seconds(3);

/// The job finder that the meter's threads share.
struct SharedFinder {
  explicit SharedFinder(std::shared_ptr<JobFinder> jobs) : finder(std::move(jobs)) {}

  Mutex mutex;
  std::shared_ptr<JobFinder> finder DAYMARK_GUARDED_BY(mutex);
};

/// Calls the driver without holding the lock. The scheduler numbers dies and partitions, of which
/// each card has `devices`.
agent::JobSource shared_job_source(std::shared_ptr<SharedFinder> shared, unsigned devices) {
  return [shared = std::move(shared), devices](device::Driver& driver, unsigned card) {
    MutexLock lock(shared->mutex);
    for (unsigned part = 0; part < devices; ++part) {
      const JobId scheduled = shared->finder->scheduled_job_on((card * devices) + part);
      if (scheduled != JobId{}) return scheduled;
    }
    lock.unlock();
    Outcome<std::vector<int>> processes = driver.processes(card);
    lock.lock();
    return processes ? shared->finder->job_of_holders(card, *std::move(processes)) : JobId{};
  };
}

}  // namespace

Outcome<void> Metering::open(const NodePeers& peers) {
  for (const installation::GovernedChip& chip : options_.chips) {
    DAYMARK_TRY(accounts_.emplace_back(), options_.account(chip));
  }
  DAYMARK_TRY(auto labels,
              usage::JobLabelFile::open(installation::Directory(options_.folder).labels()));
  finder_ =
      std::make_shared<JobFinder>(JobDirectories{options_.notes}, std::move(labels), *peers.random);
  finder_->identify_gpus_with(GpuMap::of(installation::Directory(options_.folder), options_.chips));
  agent::LiveMeterOptions live = live_options();
  if (live.chips.empty()) return {};
  DAYMARK_TRY(agent::LiveMeter meter, agent::LiveMeter::create(std::move(live), *peers.clock));
  meter_ = std::make_shared<agent::RunningMeter>(std::move(meter));
  meter_->wait_for_first_samples(first_sample_deadline);
  return {};
}

agent::LiveMeterOptions Metering::live_options() const {
  const installation::Directory directory(options_.folder);
  const auto enrolled = installation::enrolled_gpus(directory, options_.chips);
  agent::LiveMeterOptions out;
  std::vector<std::string> names;
  std::vector<std::string> directories;
  unsigned devices = 1;
  for (std::size_t i = 0; i < options_.chips.size(); ++i) {
    const installation::GovernedChip& chip = options_.chips[i];
    if (chip.is_simulated()) continue;
    out.chips.push_back({chip.serial, accounts_[i], chip.model, chip.uuid, chip.pci,
                         enrolled[i].retired, !chip.part_of.empty()});
    names.push_back(chip.name);
    directories.push_back(directory.chip(chip.name));
    devices = std::max(devices, chip.devices);
  }
  out.open = options_.open_drivers;
  out.sources = options_.driver_sources;
  out.check_not_released = options_.check_not_released;
  out.period = options_.sample_period;
  const auto shared = std::make_shared<SharedFinder>(finder_);
  out.job = shared_job_source(shared, devices);
  out.gated_job = [directories, names, shared](std::size_t chip) {
    if (const JobId claimed = claimed_job(directories[chip]); claimed != JobId{}) return claimed;
    const MutexLock guard(shared->mutex);
    return shared->finder->scheduled_job_of(names[chip]);
  };
  out.on_change = [names, tell = on_change_](std::size_t chip, const Outcome<void>& changed) {
    agent::log_metering_state(names[chip], changed);
    tell();
  };
  return out;
}

ledger::Peak Metering::peak(std::size_t chip) const {
  return usage::ledger_peak(accounts_[chip]);
}

Outcome<agent::MeterReading> Metering::reading(std::size_t chip, Clock& clock) const {
  const installation::GovernedChip& metered = options_.chips[chip];
  if (!metered.is_simulated()) return agent::reading_of(meter_, meter_index(chip));
  const bool shipped = metered.recording == installation::shipped_recording;
  DAYMARK_TRY(agent::MeterReading replay,
              agent::replay_meter({shipped ? options_.recording : metered.recording, metered.gpu,
                                   accounts_[chip].peak_tera_ops, true},
                                  clock));
  // The first call starts the recording, and returns no usage. The agent's first call comes later,
  // when the user may already have moved the simulated clock.
  DAYMARK_CHECK(replay({}));
  // If there are real GPUs, the scheduler's GPU numbers refer to those.
  if (meter_) return replay;
  return agent::MeterReading(
      [replay = std::move(replay), finder = finder_, chip](governor::Status status) {
        const JobId scheduled = finder->scheduled_job_on(static_cast<unsigned>(chip));
        if (scheduled != JobId{}) status.job = scheduled;
        return replay(status);
      });
}

std::optional<agent::ChipReading> Metering::last_reading(std::size_t chip) const {
  return options_.chips[chip].is_simulated() ? std::nullopt : meter_->look(meter_index(chip));
}

Outcome<void> Metering::state(std::size_t chip) const {
  return options_.chips[chip].is_simulated() ? Outcome<void>{} : meter_->state(meter_index(chip));
}

bool Metering::is_absent(std::size_t chip) const {
  return !options_.chips[chip].is_simulated() && meter_->is_absent(meter_index(chip));
}

void Metering::sample_now(const std::stop_token& stop) const {
  if (meter_) meter_->sample_now(stop);
}

void Metering::stop() const {
  if (meter_) meter_->stop();
}

std::size_t Metering::meter_index(std::size_t chip) const {
  const auto end = options_.chips.begin() + static_cast<std::ptrdiff_t>(chip);
  return static_cast<std::size_t>(
      std::count_if(options_.chips.begin(), end,
                    [](const installation::GovernedChip& one) { return !one.is_simulated(); }));
}

}  // namespace daymark::node
