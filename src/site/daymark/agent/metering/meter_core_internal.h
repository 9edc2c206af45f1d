// The state and the steps of a live meter (live_meter.h): it opens drivers, finds the GPUs in them
// and takes samples.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <optional>
#include <vector>

#include "daymark/agent/metering/live_meter.h"
#include "daymark/base/mutex.h"

namespace daymark::agent {

/// Thread-safe, but the steps of one GPU or one source must not overlap. The mutex is never held
/// while a driver is called or closed.
class MeterCore {
 public:
  using Time = std::chrono::steady_clock::time_point;

  MeterCore(LiveMeterOptions options, std::vector<JobAccount> accounts, Clock& clock);

  [[nodiscard]] const LiveMeterOptions& options() const { return options_; }

  [[nodiscard]] std::size_t sources() const {
    const MutexLock lock(mutex_);
    return sources_.size();
  }

  /// Whether the drivers may be called from several threads.
  [[nodiscard]] bool is_concurrent() const { return !options_.sources.empty(); }

  /// Lets go of all drivers when a release begins, and asks for them again when it ends.
  void follow_release();
  /// Returns true if the source has a driver to open or to close. The caller must then maintain it.
  [[nodiscard]] bool claim_maintenance(std::size_t source);
  void maintain(std::size_t source);
  /// Records a sample of the GPU, or a gap.
  void sample(std::size_t chip);
  void refresh_condition(std::size_t chip) DAYMARK_EXCLUDES(mutex_);

  /// Returns false once stop() has been called. The wait ends early if the GPU's driver changes.
  [[nodiscard]] bool wait_for_sample(std::size_t chip, Time time);
  void wait_for_first_samples(Time time);
  /// Waits for the maintenance that is under way, and then has each GPU's thread take a sample.
  void wait_for_new_samples(const std::stop_token& stop);
  /// Ends all waits and interrupts the drivers.
  void stop();

  /// These are as in LiveMeter.
  [[nodiscard]] Outcome<std::vector<governor::UsageRequest>> take(std::size_t chip,
                                                                  const JobId& otherwise);
  [[nodiscard]] Outcome<void> state(std::size_t chip) const;
  [[nodiscard]] std::optional<ChipReading> look(std::size_t chip) const;
  [[nodiscard]] bool is_absent(std::size_t chip) const;
  void close();

 private:
  struct Card {
    device::Driver* driver = nullptr;
    unsigned number = 0;
    std::optional<Outcome<device::Identity>> identity;  ///< Empty until the driver has answered.
  };

  /// The result of one opening. It is closed when only its source refers to it.
  struct Session {
    Drivers drivers;
    std::vector<Card> cards;  ///< Only the source's maintenance uses them.
    std::stop_source stop;
  };

  struct Binding {
    std::shared_ptr<Session> session;  ///< Empty if the GPU has no driver.
    device::Driver* driver = nullptr;
    unsigned number = 0;
  };

  struct Source {
    std::vector<std::shared_ptr<Session>> sessions;
    /// A session that is kept until its hanging cards answer, because another would also hang.
    std::shared_ptr<Session> waiting;
    TickMillis open_at;         ///< The earliest time for the next attempt.
    Millis pause = seconds(1);  ///< The pause after that attempt.
    bool is_claimed = false;
  };

  struct Chip {
    explicit Chip(JobAccount own) : account(std::move(own)) {}

    JobAccount account;
    std::size_t source = 0;  ///< Guessed from the model until the GPU has been seen.
    bool was_seen = false;
    Binding card;
    /// The same GPU in a newer session. It is used from `successor_at`, when that session can
    /// report tensor activity, which needs an earlier sample.
    Binding successor;
    TickMillis successor_at;
    ChipReading reading;
    std::optional<TickMillis> condition_at;
    JobId job;  ///< The latest answer of LiveMeterOptions::job.
    Outcome<void> state;
    Errc reported{};  ///< The state that on_change was last told.
    /// Set from the start, or from the end of a release, until the first sample or error.
    std::optional<TickMillis> waiting_since;
    bool is_absent = false;
    bool is_extra = false;
    bool is_due = false;      ///< It is to be sampled now.
    bool is_awaited = false;  ///< wait_for_new_samples() is waiting for it.
    bool is_started = false;  ///< Its account has a first sample.
  };

  /// The answers of the driver for one sample.
  struct Answers {
    Outcome<usage::Sample> sample;
    JobId job;
  };

  [[nodiscard]] Binding binding_of(std::size_t chip) DAYMARK_EXCLUDES(mutex_);
  [[nodiscard]] Answers ask(const Binding& card, bool needs_job) const DAYMARK_EXCLUDES(mutex_);
  void report_change(std::size_t chip) DAYMARK_EXCLUDES(mutex_);
  void open(std::size_t source) DAYMARK_EXCLUDES(mutex_);
  [[nodiscard]] Outcome<Drivers> open_drivers(std::size_t source, const Session& session) const
      DAYMARK_EXCLUDES(mutex_);
  void survey(std::size_t source, const std::shared_ptr<Session>& session) DAYMARK_EXCLUDES(mutex_);
  void close_unused(std::size_t source) DAYMARK_EXCLUDES(mutex_);

  void record_sample(Chip& chip, const Answers& answers, const JobId& gated)
      DAYMARK_REQUIRES(mutex_);
  void record_failure(Chip& chip, const Failure& failure) DAYMARK_REQUIRES(mutex_);
  void record_gap(std::size_t chip, const JobId& gated) DAYMARK_REQUIRES(mutex_);
  void set_failure(Chip& chip, Failure failure) DAYMARK_REQUIRES(mutex_);
  void drop_drivers() DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] bool needs(const Chip& chip, std::size_t source) const DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] bool is_open_due(std::size_t source) const DAYMARK_REQUIRES(mutex_);
  void bind(std::size_t source, const std::shared_ptr<Session>& session) DAYMARK_REQUIRES(mutex_);
  void explain_missing(std::size_t source, const std::shared_ptr<Session>& session)
      DAYMARK_REQUIRES(mutex_);

  LiveMeterOptions options_;
  Clock& clock_;
  TickMillis start_;
  mutable Mutex mutex_;
  std::condition_variable_any changed_;
  std::vector<Source> sources_ DAYMARK_GUARDED_BY(mutex_);
  std::vector<Chip> chips_ DAYMARK_GUARDED_BY(mutex_);
  bool is_released_ DAYMARK_GUARDED_BY(mutex_) = false;
  std::string release_detail_ DAYMARK_GUARDED_BY(mutex_);
  bool is_stopped_ DAYMARK_GUARDED_BY(mutex_) = false;
};

/// The name of the driver for a model, from the way in which the vendors spell their models.
[[nodiscard]] std::string_view vendor_of_model(std::string_view model);

}  // namespace daymark::agent
