#include <algorithm>

#include "daymark/agent/metering/meter.h"
#include "daymark/agent/metering/metering_state.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/gpus/gpu_survey.h"
#include "daymark/node/job_claims.h"
#include "daymark/node/metering_internal.h"
#include "daymark/usage/activity_file.h"

namespace daymark::node {

namespace {

/// The first round should know which GPUs are absent, but must not wait for a hanging driver.
constexpr Millis first_sample_deadline = seconds(3);

}  // namespace

Outcome<void> Metering::open(const NodePeers& peers) {
  for (const installation::GovernedChip& chip : options_.chips) {
    DAYMARK_TRY(accounts_.emplace_back(), options_.account(chip));
  }
  const installation::Directory directory(options_.folder);
  DAYMARK_TRY(auto labels, usage::JobLabelFile::open(directory.labels()));
  holders_ = std::make_shared<GpuHolders>(HolderSources{directory,
                                                        options_.chips,
                                                        GpuMap::of(directory, options_.chips),
                                                        {options_.notes},
                                                        installation::sysfs_root() + "/fs/cgroup"},
                                          std::move(labels), *peers.clock, *peers.random);
  activity_.resize(options_.chips.size());
  agent::LiveMeterOptions live = live_options();
  if (live.chips.empty()) return {};
  DAYMARK_TRY(agent::LiveMeter meter, agent::LiveMeter::create(std::move(live), *peers.clock));
  meter_ = std::make_shared<agent::RunningMeter>(std::move(meter));
  meter_->wait_for_first_samples(first_sample_deadline);
  return {};
}

agent::LiveMeterOptions Metering::live_options() {
  const installation::Directory directory(options_.folder);
  const auto enrolled = installation::enrolled_gpus(directory, options_.chips);
  agent::LiveMeterOptions out;
  std::vector<std::string> names;
  std::vector<std::size_t> indices;
  for (std::size_t i = 0; i < options_.chips.size(); ++i) {
    const installation::GovernedChip& chip = options_.chips[i];
    if (chip.is_simulated()) continue;
    out.chips.push_back({chip.serial, accounts_[i], chip.model, chip.uuid, chip.pci,
                         enrolled[i].retired, !chip.part_of.empty()});
    names.push_back(chip.name);
    indices.push_back(i);
  }
  out.open = options_.open_drivers;
  out.sources = options_.driver_sources;
  out.check_not_released = options_.check_not_released;
  out.period = options_.sample_period;
  out.holder = [holders = holders_, indices](std::size_t chip, device::Driver* driver,
                                             unsigned number) {
    return holders->holder_of(indices[chip], driver, number);
  };
  out.on_activity = [this, indices](std::size_t chip,
                                    std::span<const usage::ActivityInterval> intervals) {
    activity_[indices[chip]].assign(intervals.begin(), intervals.end());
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

Outcome<agent::MeterReading> Metering::reading(std::size_t chip, Clock& clock) {
  const installation::GovernedChip& metered = options_.chips[chip];
  DAYMARK_TRY(agent::MeterReading meter,
              metered.is_simulated()
                  ? replay(chip, clock)
                  : Outcome<agent::MeterReading>(agent::reading_of(meter_, meter_index(chip))));
  meter =
      with_gated_jobs(std::move(meter), installation::Directory(options_.folder).chip(metered.name),
                      metered.is_simulated());
  return agent::MeterReading(
      [meter = std::move(meter), holders = holders_](
          const governor::Status& status) -> Outcome<std::vector<governor::UsageRequest>> {
        DAYMARK_TRY(const std::vector<governor::UsageRequest> readings, meter(status));
        return holders->divide(readings);
      });
}

Outcome<agent::MeterReading> Metering::replay(std::size_t chip, Clock& clock) {
  const installation::GovernedChip& metered = options_.chips[chip];
  const bool shipped = metered.recording == installation::shipped_recording;
  const auto keep = [this, chip](const usage::ActivityInterval& interval) {
    activity_[chip].push_back(interval);
  };
  DAYMARK_TRY(agent::MeterReading replay,
              agent::replay_meter({shipped ? options_.recording : metered.recording, metered.gpu,
                                   accounts_[chip].peak_tera_ops, true, keep},
                                  clock));
  // The first call starts the recording, and returns no usage. The agent's first call comes later,
  // when the user may already have moved the simulated clock.
  DAYMARK_CHECK(replay({}));
  // If there are real GPUs, the scheduler's GPU numbers refer to those.
  if (meter_) return replay;
  return agent::MeterReading(
      [replay = std::move(replay), holders = holders_, chip](governor::Status status) {
        const JobId scheduled = holders->scheduled_holder_of(chip);
        if (scheduled != JobId{}) status.job = scheduled;
        return replay(status);
      });
}

Outcome<void> Metering::store_activity(std::size_t chip, Millis shift) {
  std::vector<usage::ActivityInterval> intervals = std::exchange(activity_[chip], {});
  if (intervals.empty()) return {};
  for (usage::ActivityInterval& interval : intervals)
    interval.time = {interval.time.start + shift, interval.time.end + shift};
  const installation::Directory directory(options_.folder);
  return usage::append_activity(
      usage::activity_file_of(directory.records(options_.chips[chip].name)), intervals);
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
