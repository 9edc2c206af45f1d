// Answers stocktake challenges in the background of `daymark service host`.
//
// Each challenge is answered by `daymark audit answer` in a child process. A TPM or a beacon
// that hangs then can't block the service.
#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include "daymark/audit/inspection/challenge_watcher.h"

namespace daymark::inspection {

struct AnswerServiceOptions {
  std::string program;     ///< The daymark executable.
  std::string directory;   ///< The directory to watch for challenges.
  std::string site;        ///< May be empty.
  std::string log;         ///< The file that receives the output of the child processes.
  std::string clock_file;  ///< The simulated clock, or empty.
  /// The installation directory, or empty for the default.
  std::string installation = {};  // NOLINT(readability-redundant-member-init)
  /// Challenges wait while this returns true. It may be empty.
  std::function<bool()> is_paused = nullptr;
};

/// Runs one child process, for at most ten minutes or until a stop is requested.
/// Errors: errc::inspection_unanswered, and those of supervisor::start_process.
[[nodiscard]] Outcome<void> run_answer_command(const AnswerTask& task,
                                               const AnswerServiceOptions& options,
                                               const std::stop_token& stop);

/// Scans the directory every three seconds until a stop is requested.
void run_answer_service(const AnswerServiceOptions& options, Clock& clock,
                        const std::stop_token& stop);

}  // namespace daymark::inspection
