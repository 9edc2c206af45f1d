// Estimates the load that a fleet causes in normal operation: renewals at the authority, entries in
// the log and probes at the beacons.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

struct LoadOptions {
  double chips = 10'000;
  Millis renewal = hours(6);      ///< Each GPU renews once per period, at a random offset.
  double signers = 3;             ///< Signatures required per licence or batch.
  Millis issue_every = hours(1);  ///< Time between batches. Each batch is one log entry.
  double capacity_per_s = 1000;   ///< Renewals that the authority can serve per second.
  double landmarks = 8;           ///< Beacons that a GPU contacts per renewal.
  double probes = 16;             ///< Packets sent to each beacon.
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value, which names the option.
[[nodiscard]] Outcome<Estimate> load_answer(const LoadOptions& options);

/// Waiting times at a single server with a constant service time, in units of that time.
struct QueueWait {
  double mean = 0;
  double p99 = 0;  ///< The 99th percentile.
};

/// Returns the waiting times of an M/D/1 queue. `load` is the server's utilisation and must be
/// below 1. The mean is exact. The percentile uses the Cramér-Lundberg approximation, which is
/// accurate to a tenth of a service time.
[[nodiscard]] QueueWait random_arrivals_wait(double load);

}  // namespace daymark::impact
