#include <atomic>
#include <mutex>
#include <system_error>
#include <thread>

#include "daymark/audit/bmc/bmc_report.h"
#include "daymark/audit/bmc/bmc_survey.h"
#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/survey_answer.h"
#include "daymark/base/file.h"
#include "daymark/base/progress.h"
#include "daymark/net/open_files.h"

namespace daymark::bmc {

namespace {

/// Runs one beacon session at a time, so that none lengthens the round trips of another.
/// Thread-safe.
class SharedBeacons {
 public:
  SharedBeacons(const std::vector<stocktake::ListeningBeacon>& beacons, Random& random)
      : random_(random) {
    for (const stocktake::ListeningBeacon& beacon : beacons)
      beacons_.push_back({beacon, 0, {}});
  }

  std::vector<inspection::BeaconTiming> time(const inspection::SignedStatement& statement) {
    // Otherwise a beacon that is down would cost its timeout for every BMC.
    constexpr int failures_max = 3;
    const std::scoped_lock lock(mutex_);
    std::vector<inspection::BeaconTiming> out;
    for (State& one : beacons_) {
      if (one.failures < failures_max) {
        one.last = inspection::time_statement(statement, {one.beacon}, random_).front();
        one.failures = one.last.outcome ? 0 : one.failures + 1;
      }
      out.push_back(one.last);
    }
    return out;
  }

 private:
  struct State {
    stocktake::ListeningBeacon beacon;
    int failures = 0;  ///< In a row.
    inspection::BeaconTiming last;
  };

  Random& random_;
  std::mutex mutex_;
  std::vector<State> beacons_;
};

class BmcQueries {
 public:
  BmcQueries(const inspection::AnswerRequest& request, const QueryOptions& options, Clock& clock,
             Random& random)
      : request_(request),
        options_(options),
        clock_(clock),
        random_(random),
        beacons_(request.challenge.beacons, random) {}

  /// Thread-safe.
  Outcome<inspection::HostAnswer> query(const Bmc& bmc) {
    RedfishClient client = client_for(bmc, options_.ca_file, options_.timeout, clock_);
    DAYMARK_TRY(const BmcInventory inventory, read_inventory(client, bmc));
    const inspection::AnswerSteps steps{
        [&](const Digest& nonce) { return collect_reports(client, inventory, nonce); },
        [](ByteView) -> Outcome<stocktake::TpmStatement> {
          return refuse(errc::inspection_unasked, "");
        },
        [&](const inspection::SignedStatement& statement) { return beacons_.time(statement); }};
    return inspection::build_answer({{}, request_.digest, bmc.host, bmc.site, inventory.chassis},
                                    steps, random_);
  }

  [[nodiscard]] BmcResult save(const Bmc& bmc,
                               const Outcome<inspection::HostAnswer>& answer) const {
    BmcResult out{bmc.host, bmc.origin, {}, 0, 0, false, problems_of(answer)};
    const std::string file = options_.answer_path(bmc.host);
    const Coverage earlier =
        coverage_of(read_file(file, stocktake::answer_size_max).value_or(std::vector<Byte>()));
    Coverage best = answer ? coverage_of(answer->file) : Coverage{};
    if (answer && best >= earlier) {
      const Outcome<void> written = write_file(file, answer->file);
      if (!written) {
        out.problems.push_back(written.error());
        out.is_unsaved = true;
        best = {};
      }
    }
    out.is_earlier = earlier > best;
    best = std::max(best, earlier);
    out.gpus = best.gpus;
    out.reports = best.reports;
    if (best.gpus > 0) out.file = file;
    return out;
  }

 private:
  struct Coverage {
    std::size_t reports = 0;
    std::size_t receipts = 0;
    std::size_t gpus = 0;
    friend auto operator<=>(const Coverage&, const Coverage&) = default;
  };

  /// Returns zeros unless the file answers this challenge.
  [[nodiscard]] Coverage coverage_of(ByteView file) const {
    const auto answer = stocktake::parse_answer(file);
    if (!answer || answer->statement.challenge != request_.digest) return {};
    const auto described = evidence::parse_host_description(answer->statement.description);
    if (!described) return {};
    return {answer->statement.reports.size(), answer->receipts.size(), described->devices.size()};
  }

  static std::vector<Failure> problems_of(const Outcome<inspection::HostAnswer>& answer) {
    if (!answer) return {answer.error()};
    std::vector<Failure> out = answer->survey.left_out;
    for (const inspection::Accelerator& one : answer->survey.accelerators)
      if (!one.report) out.push_back(one.report.error());
    for (const inspection::BeaconTiming& one : answer->timings)
      if (!one.outcome) out.push_back(one.outcome.error());
    return out;
  }

  const inspection::AnswerRequest& request_;
  const QueryOptions& options_;
  Clock& clock_;
  Random& random_;
  SharedBeacons beacons_;
};

/// Runs `work` on `count` threads, or on as many as the system allows, and waits for them.
void run_on_threads(std::size_t count, const std::function<void()>& work) {
  std::vector<std::jthread> threads;
  while (threads.size() + 1 < count) {
    try {
      threads.emplace_back(work);
    } catch (const std::system_error&) {
      break;
    }
  }
  work();
}

}  // namespace

std::vector<BmcResult> answer_from_bmcs(const inspection::AnswerRequest& request,
                                        std::span<const Bmc> bmcs, const QueryOptions& options,
                                        Clock& clock, Random& random) {
  BmcQueries queries(request, options, clock, random);
  std::vector<BmcResult> out(bmcs.size());
  std::atomic<std::size_t> next{0};
  std::mutex progress_mutex;
  Progress progress("BMCs", bmcs.size());
  std::size_t done = 0;
  run_on_threads(net::connections_that_fit(std::min(bmcs.size(), parallel_max)), [&] {
    for (std::size_t i = next++; i < bmcs.size(); i = next++) {
      out[i] = queries.save(bmcs[i], queries.query(bmcs[i]));
      const std::scoped_lock lock(progress_mutex);
      progress.advance_to(++done);
    }
  });
  return out;
}

}  // namespace daymark::bmc
