#include "daymark/audit/bmc/bmc_report.h"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <system_error>
#include <thread>

#include "daymark/audit/bmc/bmc_survey.h"
#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/survey_answer.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/phrase.h"
#include "daymark/base/progress.h"
#include "daymark/base/text.h"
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

namespace phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/audit/bmc/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace phrase

namespace {

/// Prints each distinct problem once, with all GPUs or resources that have it.
std::string problem_lines(const BmcResult& result, Language language) {
  std::vector<Failure> distinct;
  for (const Failure& one : result.problems) {
    const auto same = std::ranges::find_if(distinct, [&](const Failure& other) {
      return other.error.code == one.error.code && other.detail == one.detail;
    });
    if (same == distinct.end()) {
      distinct.push_back(one);
    } else if (!one.subject.empty()) {
      same->subject += (same->subject.empty() ? "" : ", ") + one.subject;
    }
  }
  std::string out = fmt::format("  {} ({})\n", result.host, result.origin);
  for (const Failure& one : distinct)
    out += "    " + sanitise(describe(one, language)) + "\n";
  if (!result.is_earlier || result.is_unsaved) return out;
  return out + "    " + phrase::kept_earlier.format(language) + "\n";
}

nlohmann::ordered_json problems_json(const BmcResult& result, Language language) {
  auto out = nlohmann::ordered_json::array();
  for (const Failure& problem : result.problems) {
    out.push_back({{"code", static_cast<unsigned>(problem.error.code)},
                   {"name", entry_of(problem.error.code).name},
                   {"text", describe(problem, language)}});
  }
  return out;
}

}  // namespace

bool is_complete(std::span<const BmcResult> results) {
  return std::ranges::all_of(
      results, [](const BmcResult& one) { return one.problems.empty() && !one.is_earlier; });
}

std::string to_text(std::span<const BmcResult> results, Language language) {
  std::size_t answers = 0;
  std::size_t gpus = 0;
  std::size_t reports = 0;
  std::string example;
  std::string problems;
  for (const BmcResult& one : results) {
    if (!one.file.empty() && answers++ == 0) example = one.file;
    gpus += one.gpus;
    reports += one.reports;
    if (!is_complete({&one, 1})) problems += problem_lines(one, language);
  }
  const auto unsaved = std::ranges::count_if(results, &BmcResult::is_unsaved);
  const Phrase& totals = answers == 0 ? phrase::none_answered : phrase::totals;
  std::string out = unsaved > 0
                        ? phrase::unsaved_totals.format(language, unsaved, results.size(), answers)
                        : totals.format(language, answers, results.size(), reports, gpus);
  const auto earlier = std::ranges::count_if(results, &BmcResult::is_earlier);
  out += (earlier == 0 ? "" : phrase::earlier_total.format(language, earlier)) + "\n";
  if (!problems.empty()) out += "\n" + phrase::problems.format(language) + "\n" + problems + "\n";
  if (answers == 0 || unsaved > 0) return out;
  return out + phrase::next_step.format(language, sanitise(example)) + "\n";
}

std::string to_json(std::span<const BmcResult> results, Language language) {
  using nlohmann::ordered_json;
  ordered_json out{{"complete", is_complete(results)}, {"bmcs", ordered_json::array()}};
  for (const BmcResult& one : results) {
    out["bmcs"].push_back({{"host", one.host},
                           {"address", one.origin},
                           {"file", one.file.empty() ? ordered_json() : ordered_json(one.file)},
                           {"kept_earlier", one.is_earlier},
                           {"gpus", one.gpus},
                           {"reports", one.reports},
                           {"problems", problems_json(one, language)}});
  }
  return print_json(out, 2) + "\n";
}

}  // namespace daymark::bmc
