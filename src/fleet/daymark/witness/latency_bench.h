// Measures the time from appending a log entry to its proof, with real witnesses over HTTP.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/tlog/log_bench.h"

namespace daymark::witness {

/// Creates a log in `directory` and has every witness cosign each of its checkpoints. Returns the
/// latencies in milliseconds, sorted. Errors: those of tlog::bench_latency and of the witnesses.
[[nodiscard]] Outcome<std::vector<double>> measure_proof_latency(
    const std::string& directory, const tlog::NoteSigner& signer,
    std::span<const std::string> witness_urls, const tlog::LatencyOptions& options);

}  // namespace daymark::witness
