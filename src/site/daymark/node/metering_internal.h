// The meters of the node service's GPUs. Real GPUs share one live meter, and simulated GPUs replay
// their recordings.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "daymark/node/gpu_holders.h"
#include "daymark/node/service.h"

namespace daymark::node {

/// After open(), it is thread-safe, and only sample_now() and stop() can wait for a driver. Every
/// `chip` is an index into ServiceOptions::chips.
class Metering {
 public:
  /// `options` must outlive it. `on_change` is called from the meter's threads when state()
  /// changes.
  Metering(const ServiceOptions& options, std::function<void()> on_change)
      : options_(options), on_change_(std::move(on_change)) {}

  /// Starts the meter, and waits a few seconds at most for the first samples.
  [[nodiscard]] Outcome<void> open(const NodePeers& peers);

  [[nodiscard]] ledger::Peak peak(std::size_t chip) const;
  /// The readings are divided among the GPU's jobs. Only one thread may take them.
  [[nodiscard]] Outcome<agent::MeterReading> reading(std::size_t chip, Clock& clock);
  /// Stores the utilisation during the readings that were taken last. `shift` is as for
  /// AgentPeers::on_readings. Errors: those of usage::append_activity.
  [[nodiscard]] Outcome<void> store_activity(std::size_t chip, Millis shift);

  /// Returns nothing if the GPU is simulated or is not being metered.
  [[nodiscard]] std::optional<agent::ChipReading> last_reading(std::size_t chip) const;

  [[nodiscard]] std::vector<JobTags> jobs_on(std::size_t chip) const {
    return holders_->jobs_on(chip);
  }

  /// These are as in LiveMeter.
  [[nodiscard]] Outcome<void> state(std::size_t chip) const;
  [[nodiscard]] bool is_absent(std::size_t chip) const;

  /// As in RunningMeter.
  void sample_now(const std::stop_token& stop) const;
  void stop() const;

 private:
  [[nodiscard]] agent::LiveMeterOptions live_options();
  [[nodiscard]] Outcome<agent::MeterReading> replay(std::size_t chip, Clock& clock);
  /// The GPU's index in the live meter.
  [[nodiscard]] std::size_t meter_index(std::size_t chip) const;

  const ServiceOptions& options_;
  std::function<void()> on_change_;
  std::vector<usage::AccountOptions> accounts_;
  std::shared_ptr<GpuHolders> holders_;
  std::vector<std::vector<usage::ActivityInterval>> activity_;  ///< What is not stored yet.
  std::shared_ptr<agent::RunningMeter> meter_;
};

}  // namespace daymark::node
