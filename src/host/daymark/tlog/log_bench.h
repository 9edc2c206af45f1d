// Measures how fast a log makes entries durable, compared with a minimal signed Merkle log.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/tlog/log_store.h"

namespace daymark::tlog {

struct LogBenchOptions {
  std::string folder;             ///< a log and three files are made in it
  std::size_t entry_bytes = 256;  ///< at least 8
  std::size_t batch = 1024;       ///< entries that become durable together
  int rounds = 5;                 ///< log and baseline alternate, so noise affects both
  Millis round = seconds(1);      ///< the time for each of them per round
};

/// Entries per second of one thread in one round: durable, hashed into the tree, under a signed
/// head that is durable as well.
struct AppendRates {
  double log = 0;    ///< LogStore: append and sign_checkpoint, tiles and all
  double limit = 0;  ///< three preallocated files, leaf and node hashes, one signature, three syncs
};

/// Returns one element per round. Errors: errc::file_exists if the directory contains a log, those
/// of LogStore, errc::file_not_written.
[[nodiscard]] Outcome<std::vector<AppendRates>> bench_appends(const LogBenchOptions& options,
                                                              const NoteSigner& signer);

/// Returns a signed checkpoint with the witnesses' cosignatures appended.
using Cosign = std::function<Outcome<std::string>(const LogStore& log, const std::string& head)>;

struct LatencyOptions {
  double entries_per_second = 1000;
  std::size_t entry_bytes = 256;
  Millis duration = seconds(10);
  Millis group = Millis{20};  ///< the shortest time between groups; longer means fewer cosignatures
};

/// Returns the milliseconds from each entry's arrival to its inclusion proof under a cosigned,
/// published checkpoint. Entries arrive at a constant rate, whether or not the log is ready. Those
/// that arrive while one group is being published form the next. Errors: those of LogStore and
/// `cosign`.
[[nodiscard]] Outcome<std::vector<double>> bench_latency(LogStore& log,
                                                         const LatencyOptions& options,
                                                         const Cosign& cosign);

}  // namespace daymark::tlog
