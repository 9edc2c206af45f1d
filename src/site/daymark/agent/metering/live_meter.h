// Samples this machine's GPUs and turns the samples into usage, independently of their agents.
//
// Time in which a GPU cannot be sampled is recorded as a gap: its lower bound is 0 and its upper
// bound is the GPU's peak.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/agent/metering/job_account.h"
#include "daymark/device/driver.h"

namespace daymark::agent {

// NOLINTBEGIN(readability-redundant-member-init): they allow designated initialisers to omit fields
struct MeteredChip {
  std::string serial;             ///< The serial number or UUID under which the GPU is enrolled.
  usage::AccountOptions account;  ///< Includes its peak.
  std::string model = {};
  std::string uuid = {};
  std::string pci = {};
  bool retired = false;  ///< A retired GPU records no gaps.
  /// The entry is known to be a further die or partition of a card that another entry meters.
  bool is_extra = false;
};

// NOLINTEND(readability-redundant-member-init)

using Drivers = std::vector<std::unique_ptr<device::Driver>>;

/// Returns the job that uses a GPU, or a zero ID if it is unknown. `chip` is the driver's index.
using JobSource = std::function<JobId(device::Driver& driver, unsigned chip)>;

/// Opens one vendor's driver.
struct DriverSource {
  std::string vendor;
  /// The driver must be thread-safe and independent of earlier ones, and its calls must have
  /// deadlines. A stop request must end the opening and all calls at once.
  std::function<Outcome<std::unique_ptr<device::Driver>>(const std::stop_token& stop)> open;
};

struct LiveMeterOptions {
  std::vector<MeteredChip> chips;
  /// Opens drivers that are called from one thread. After a failure, all of them are closed and
  /// opened again. It is used only if there are no `sources`.
  std::function<Outcome<Drivers>()> open;
  JobSource job = nullptr;     ///< May be empty.
  Millis period = seconds(1);  ///< The sampling interval of a RunningMeter.
  /// The job that `gate run` started on a chip, or a zero ID. `chip` is an index into `chips`. It
  /// takes precedence over `job`, and may be empty.
  std::function<JobId(std::size_t chip)> gated_job = nullptr;
  /// With these, a RunningMeter samples each GPU on its own thread and reopens each vendor's driver
  /// separately. The clock and all functions in these options must then be thread-safe.
  std::vector<DriverSource> sources = {};  // NOLINT(readability-redundant-member-init)
  /// All drivers stay closed for as long as this fails. It may be empty.
  std::function<Outcome<void>()> check_not_released = nullptr;
  /// Called when LiveMeter::state() has changed to success or to another error. It may be empty.
  std::function<void(std::size_t chip, const Outcome<void>& state)> on_change = nullptr;
  /// If this is set, it is asked for each sample's job instead of `job` and `gated_job`. `chip` is
  /// an index into `chips`, and `number` the driver's. `driver` is null if the GPU did not answer.
  std::function<JobId(std::size_t chip, device::Driver* driver, unsigned number)> holder = nullptr;
  /// Called within take() with the utilisation during the readings that it returns. It may be
  /// empty.
  std::function<void(std::size_t chip, std::span<const usage::ActivityInterval>)> on_activity =
      nullptr;
};

/// The latest values of a GPU.
struct ChipReading {
  device::Identity identity;
  usage::Sample sample;
  device::Condition condition;
  unsigned number = 0;  ///< The driver's index.
};

class MeterCore;

/// A meter that its caller drives. Not thread-safe. The clock must outlive it. Every `chip` is an
/// index into LiveMeterOptions::chips.
class LiveMeter {
 public:
  /// Errors: those of usage::Accountant::create.
  [[nodiscard]] static Outcome<LiveMeter> create(LiveMeterOptions options, Clock& clock);

  /// Opens the drivers that are needed, and takes one sample of each GPU.
  void sample();

  /// The usage that has been completed since the last call. Time without a job counts for
  /// `otherwise`. Errors: if there is no such usage, those of state() that indicate a fault.
  [[nodiscard]] Outcome<std::vector<governor::UsageRequest>> take(std::size_t chip,
                                                                  const JobId& otherwise);

  /// Why the GPU is not being metered. Errors: those of opening and calling its driver,
  /// errc::device_absent, errc::device_released, errc::device_extra_entry.
  [[nodiscard]] Outcome<void> state(std::size_t chip) const;

  /// The latest sample and the current condition, or nothing if the GPU is not being metered.
  [[nodiscard]] std::optional<ChipReading> look(std::size_t chip);

  /// Whether its vendor's driver identified every GPU and did not list this one. A driver that is
  /// missing or fails makes no GPU absent. An absent GPU records no gap unless it returns.
  [[nodiscard]] bool is_absent(std::size_t chip) const;

  /// Completes the current interval, so that a machine that stops loses no usage.
  void close();

  [[nodiscard]] std::size_t chips() const;

  [[nodiscard]] Millis period() const;

 private:
  friend class RunningMeter;

  struct Deleter {
    void operator()(MeterCore* core) const;
  };

  explicit LiveMeter(std::unique_ptr<MeterCore> core);

  std::unique_ptr<MeterCore, Deleter> core_;
};

/// Runs a meter in the background until it is stopped or destroyed. Thread-safe. Only stop() can
/// wait for a driver, and not for one from a DriverSource.
class RunningMeter {
 public:
  explicit RunningMeter(LiveMeter meter);
  RunningMeter(const RunningMeter&) = delete;
  RunningMeter& operator=(const RunningMeter&) = delete;
  RunningMeter(RunningMeter&&) = delete;
  RunningMeter& operator=(RunningMeter&&) = delete;
  ~RunningMeter();

  /// Waits until every GPU has a first sample or an error, but no longer than `deadline`.
  void wait_for_first_samples(Millis deadline);

  /// Opens the drivers that are due, and waits for a new sample or error of every GPU, or until
  /// `stop`. Unlike the other functions, it takes as long as the drivers do.
  void sample_now(const std::stop_token& stop);

  /// These are as in LiveMeter, except that the condition is up to ten seconds old.
  [[nodiscard]] Outcome<std::vector<governor::UsageRequest>> take(std::size_t chip,
                                                                  const JobId& otherwise);
  [[nodiscard]] Outcome<void> state(std::size_t chip) const;
  [[nodiscard]] std::optional<ChipReading> look(std::size_t chip);
  [[nodiscard]] bool is_absent(std::size_t chip);

  /// Ends the sampling and completes the current interval.
  void stop();

 private:
  struct Core;

  std::unique_ptr<Core> core_;
};

/// The usage of one GPU of a running meter, for its agent.
[[nodiscard]] MeterReading reading_of(const std::shared_ptr<RunningMeter>& meter, std::size_t chip);

}  // namespace daymark::agent
