#include "host/stocktake.h"

#include <chrono>
#include <condition_variable>
#include <mutex>

#include "daymark/audit/inspection/challenge_watcher.h"
#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/host_answer.h"
#include "daymark/base/log.h"
#include "daymark/os/supervisor/process.h"

namespace daymark::cli {

namespace {

constexpr std::chrono::seconds folder_check{3};
constexpr std::chrono::milliseconds child_check{100};
/// With 64 beacons of which none answers.
constexpr std::chrono::minutes answer_longest{10};

/// False where the thread is to stop.
bool rest(const std::stop_token& stop, std::chrono::milliseconds span) {
  std::mutex mutex;
  std::condition_variable_any woken;
  std::unique_lock lock(mutex);
  woken.wait_for(lock, stop, span, [] { return false; });
  return !stop.stop_requested();
}

Outcome<void> run_answer(const supervisor::Command& command, const std::stop_token& stop) {
  DAYMARK_TRY(const auto process, supervisor::start_process(command));
  const auto end = std::chrono::steady_clock::now() + answer_longest;
  std::optional<int> status = process->ended();
  while (!status && std::chrono::steady_clock::now() < end && rest(stop, child_check))
    status = process->ended();
  return status == 0 ? Outcome<void>{} : refuse(errc::inspection_unanswered, command.log_file);
}

supervisor::Command command_for(const inspection::AnswerTask& task,
                                const HostStocktakeOptions& options, const std::string& clock) {
  // This program, even if its file was replaced by a newer one meanwhile.
  supervisor::Command out{{"/proc/self/exe"}, options.log};
  std::vector<std::string>& words = out.arguments;
  if (!clock.empty()) words.insert(words.end(), {"--clock-file", clock});
  words.insert(words.end(), {"stocktake", "answer", task.challenge, "--out", task.answer});
  if (!options.hall.empty()) words.insert(words.end(), {"--hall", options.hall});
  return out;
}

void answer_until(const std::stop_token& stop, const HostStocktakeOptions& options,
                  const Session& session) {
  const std::unique_ptr<Clock> clock = session.clock();
  const auto answer = [&](const inspection::AnswerTask& task) {
    return run_answer(command_for(task, options, session.clock_file()), stop);
  };
  inspection::ChallengeWatcher folder(
      options.folder, inspection::host_name(),
      [](const std::string& line) { write_log(LogLevel::info, "stocktake", line); });
  do {
    folder.look(*clock, answer);
  } while (rest(stop, folder_check));
}

}  // namespace

std::jthread answer_stocktakes(const HostStocktakeOptions& options, const Session& session) {
  if (options.folder.empty()) return {};
  return std::jthread(
      [options, &session](const std::stop_token& stop) { answer_until(stop, options, session); });
}

}  // namespace daymark::cli
