// Starts a supervised program in its own process group, with its output in a log file.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::supervisor {

struct Command {
  std::vector<std::string> arguments;  ///< The first argument is the program's path.
  std::string log_file;                ///< Standard output and standard error are appended here.
};

/// A running program as the supervisor sees it. Tests substitute a mock.
class Process {
 public:
  virtual ~Process() = default;
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  Process(Process&&) = delete;
  Process& operator=(Process&&) = delete;

  /// The exit status once the program has exited, or 128 plus the signal that killed it.
  [[nodiscard]] virtual std::optional<int> ended() = 0;
  /// Sends SIGTERM.
  virtual void ask_end() = 0;
  /// Sends SIGKILL.
  virtual void end_now() = 0;

 protected:
  Process() = default;
};

/// The process receives SIGTERM when the calling thread exits, so a supervisor that is killed
/// leaves nothing running. Destroying the result kills the process. Errors:
/// errc::supervisor_not_started; errc::file_not_opened for the log file.
[[nodiscard]] Outcome<std::unique_ptr<Process>> start_process(const Command& command);

}  // namespace daymark::supervisor
