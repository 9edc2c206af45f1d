// Turns the samples of one GPU into usage, and splits it wherever the job changes.
#pragma once

#include <optional>
#include <vector>

#include "daymark/base/time.h"
#include "daymark/governor/client.h"
#include "daymark/usage/account/account.h"
#include "daymark/usage/activity.h"

namespace daymark::agent {

/// Not thread-safe.
class JobAccount {
 public:
  /// `began` is the wall-clock time of the samples' time 0. Errors: those of
  /// usage::Accountant::create.
  [[nodiscard]] static Outcome<JobAccount> create(const usage::AccountOptions& options,
                                                  UnixMillis began);

  /// The sample ends the previous job's usage and begins that of `job`. If jobs change more often
  /// than every ten seconds, the time counts for one of them. Errors: those of
  /// usage::Accountant::add.
  [[nodiscard]] Outcome<void> add(const usage::Sample& sample, const JobId& job);

  /// Returns the readings that have been completed since the last call, at level L1 (self-reported
  /// by the host). Time without a job counts for `otherwise`.
  [[nodiscard]] std::vector<governor::UsageRequest> take(const JobId& otherwise);

  /// The utilisation during the readings that the last take() returned.
  [[nodiscard]] const std::vector<usage::ActivityInterval>& taken_activity() const {
    return taken_activity_;
  }

  /// Completes the current interval, however short. Nothing may be added afterwards.
  void close();

 private:
  JobAccount(const usage::AccountOptions& options, usage::Accountant accountant, UnixMillis began)
      : options_(options), accountant_(std::move(accountant)), began_(began) {}

  /// `sample` must be the latest one that was added.
  [[nodiscard]] Outcome<void> begin_job(const usage::Sample& sample, const JobId& job);
  void keep(const std::vector<usage::UsageInterval>& intervals);

  usage::AccountOptions options_;
  usage::Accountant accountant_;
  UnixMillis began_;
  JobId job_;
  std::optional<Millis> job_since_;  ///< Empty before the first change of job.
  /// The latest sample and its job, if that job has not begun because of the ten seconds.
  std::optional<std::pair<usage::Sample, JobId>> deferred_;
  std::vector<governor::UsageRequest> complete_;
  std::vector<usage::ActivityInterval> activity_;  ///< Of `complete_`.
  std::vector<usage::ActivityInterval> taken_activity_;
};

}  // namespace daymark::agent
