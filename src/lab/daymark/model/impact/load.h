// What a fleet asks of its servers while all is well: renewals of the authority, entries of the
// log, probes of the beacons.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

struct LoadOptions {
  double chips = 10'000;
  Millis renewal = hours(6);      ///< each chip asks once in this span, at a phase of its own
  double signers = 3;             ///< signatures that a licence or a batch of them needs
  Millis issue_every = hours(1);  ///< a batch of licences is signed and logged as one entry
  double capacity_per_s = 1000;   ///< renewals that the authority serves in a second
  double landmarks = 8;           ///< that each chip measures itself against at a renewal
  double probes = 16;             ///< packets to each of them
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value with the option.
[[nodiscard]] Outcome<Estimate> load_answer(const LoadOptions& options);

/// Waits before one server that needs the same time for each request, in service times.
struct QueueWait {
  double mean = 0;
  double p99 = 0;  ///< 99 of 100 requests wait no longer
};

/// Requests that come at random (M/D/1); `load` is the server's busy share, below 1. The mean is
/// exact, the percentile the tail's (Cramér and Lundberg), which is within a tenth of a service.
[[nodiscard]] QueueWait random_arrivals_wait(double load);

}  // namespace daymark::impact
