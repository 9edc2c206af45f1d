// Divides the time and energy of a GPU among the jobs that hold it (PROTOCOL §15.2).
//
// A ledger takes no records that overlap. A shared minute is therefore stored as one record for
// each job, one after the other, with lengths in proportion to the shares.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/governor/message.h"
#include "daymark/usage/gpu_time.h"

namespace daymark::node {

/// A job's hold on a GPU, or on one die, partition or MIG instance of it.
struct JobHold {
  JobId job;
  std::string part = {};  ///< Any name for the part, or empty for the whole GPU.
  double fraction = 1;    ///< The size of that part.
};

struct JobShare {
  JobId job;
  double fraction = 0;

  friend bool operator==(const JobShare&, const JobShare&) = default;
};

/// Jobs that hold the same part share it equally, and so do jobs that hold the whole GPU. These get
/// what the parts leave, but no less than if all jobs shared the GPU equally. The result is sorted
/// by job, and its fractions add up to at most 1.
[[nodiscard]] std::vector<JobShare> shares_of(std::span<const JobHold> holds);

/// The usage during `part` of a reading. The energy and time of adjacent parts add up exactly.
[[nodiscard]] governor::UsageRequest part_of_reading(const governor::UsageRequest& reading,
                                                     const usage::TimeRange& part);

/// Appends one reading for each share, and one without a job for what they leave.
void divide_reading(const governor::UsageRequest& reading, std::span<const JobShare> shares,
                    std::vector<governor::UsageRequest>& out);

/// The fraction of a card of this model that so many compute slices are.
[[nodiscard]] double mig_fraction(unsigned slices, std::string_view model);

/// The fraction of a card of this model that a MIG profile such as "3g.20gb" or
/// "nvidia_a100_1c.3g.20gb" has, counted in compute slices. It is 0 if `profile` names none.
[[nodiscard]] double mig_fraction(std::string_view profile, std::string_view model);

}  // namespace daymark::node
