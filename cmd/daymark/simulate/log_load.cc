// daymark simulate log-load: measures append throughput and the latency from entry to proof.
#include <algorithm>
#include <cmath>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/crypto/key_file.h"
#include "daymark/witness/latency_bench.h"

namespace daymark::cli {

namespace {

struct BenchCommand {
  std::string key;
  std::string seconds = "5s";
  std::vector<std::string> witnesses;
  tlog::LogBenchOptions appends;
  tlog::LatencyOptions latency;
};

/// The percentile by the nearest-rank method. `sorted` must not be empty.
double percentile(const std::vector<double>& sorted, double share) {
  const double rank = std::ceil(share * static_cast<double>(sorted.size()));
  return sorted[static_cast<std::size_t>(std::max(rank, 1.0)) - 1];
}

double median_of(std::vector<double> values) {
  std::ranges::sort(values);
  return percentile(values, 0.5);
}

Outcome<Exit> run_bench(BenchCommand command, const Session& session) {
  DAYMARK_TRY(const crypto::KeyPair key, crypto::read_key_pair(command.key));
  DAYMARK_TRY(const Millis all, duration_argument("--for", command.seconds));
  const tlog::NoteSigner signer{key.name, key.sign};
  command.appends.round = Millis{all.value / command.appends.rounds};
  command.latency.duration = all;
  DAYMARK_TRY(const auto rates, tlog::bench_appends(command.appends, signer));
  std::vector<double> log;
  std::vector<double> limit;
  std::vector<double> ratio;
  for (const tlog::AppendRates& rate : rates) {
    log.push_back(rate.log);
    limit.push_back(rate.limit);
    ratio.push_back(rate.log / rate.limit);
  }
  DAYMARK_TRY(const std::vector<double> times,
              witness::measure_proof_latency(command.appends.folder + "/log-grouped", signer,
                                             command.witnesses, command.latency));
  if (times.empty()) {
    return refuse(
        errc::usage_wrong, "--for",
        "This duration is too short to log a single entry. Use a longer one, such as 5s.");
  }
  session.print({{"appends_per_s", median_of(log)},
                 {"limit_per_s", median_of(limit)},
                 {"ratio", median_of(ratio)},
                 {"rounds", rates.size()},
                 {"proof_p50_ms", percentile(times, 0.50)},
                 {"proof_p99_ms", percentile(times, 0.99)},
                 {"proof_samples", times.size()},
                 {"witnesses", command.witnesses.size()}},
                fmt::format("{:.0f} durable appends per second with signed heads; the limit is "
                            "{:.0f}, a ratio of {:.2f} (medians of {} rounds)\nlatency from entry "
                            "to proof with {} witnesses: p50 {:.1f} ms, p99 {:.1f} ms ({} samples)",
                            median_of(log), median_of(limit), median_of(ratio), rates.size(),
                            command.witnesses.size(), percentile(times, 0.50),
                            percentile(times, 0.99), times.size()));
  return Exit::success;
}

}  // namespace

void define_simulate_log_load(CLI::App& command, Session& session) {
  auto options = std::make_shared<BenchCommand>();
  add_required(command, "--data-dir", options->appends.folder,
               "Empty directory on the disk that you want to measure");
  add_required(command, "--key", options->key, "Log key file created only for this benchmark");
  add_with_default(command, "--for", options->seconds, "Duration of each of the two measurements");
  add_with_default(command, "--batch", options->appends.batch, "Number of entries per append")
      ->check(CLI::Range(1, 65536));
  add_with_default(command, "--entry-bytes", options->appends.entry_bytes,
                   "Size of each entry, in bytes")
      ->check(CLI::Range(8, 65535));
  add_with_default(command, "--entry-rate", options->latency.entries_per_second,
                   "Entries per second during the latency measurement")
      ->check(CLI::Range(1.0, 1e6));
  command.add_option("--witness-url", options->witnesses, "URL of a witness of this log");
  command.footer(
      "Example: daymark simulate log-load --data-dir scratch --key bench.key --for 5s --json");
  session.on_run(command, [options, &session] { return run_bench(*options, session); });
}

}  // namespace daymark::cli
