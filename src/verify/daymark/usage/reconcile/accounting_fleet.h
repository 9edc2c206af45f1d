// Compares the usage proofs of many hosts with the accounting of their Slurm cluster.
#pragma once

#include <map>
#include <string>

#include "daymark/usage/fleet_usage.h"
#include "daymark/usage/reconcile/reconcile.h"

namespace daymark::usage {

struct FleetAccountingOptions {
  std::string encoding = {};     ///< Empty to detect it.
  unsigned devices_per_gpu = 1;  ///< See SacctOptions.
  /// Slurm's names for the hosts that the authority knows by another name.
  std::map<std::string, std::string> node_of_host = {};
};

/// Compares each job's usage, summed over the hosts that have a complete proof, with those hosts'
/// share of the job in the `sacct` file at `path`. The jobs of all other nodes are skipped. If the
/// proofs are for one month, the file must be truncated to that month. Errors: those of
/// read_sacct(), errc::ledger_overflow, and the reason why a proof was refused.
[[nodiscard]] Outcome<Reconciliation> reconcile_fleet(const FleetUsage& fleet,
                                                      const std::string& path,
                                                      const FleetAccountingOptions& options);

}  // namespace daymark::usage
