// A program that runs beside this one, in a process group of its own, with its output in a file.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::supervisor {

struct Command {
  std::vector<std::string> arguments;  ///< the first is the program, by its path
  std::string log_file;                ///< what it prints is added here
};

/// One running program: start_process's, or a test's own.
class Process {
 public:
  virtual ~Process() = default;
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  Process(Process&&) = delete;
  Process& operator=(Process&&) = delete;

  /// The exit status once it has ended: its own, or 128 + the signal that ended it.
  [[nodiscard]] virtual std::optional<int> ended() = 0;
  /// SIGTERM.
  virtual void ask_end() = 0;
  /// SIGKILL.
  virtual void end_now() = 0;

 protected:
  Process() = default;
};

/// The process gets SIGTERM when the thread that called this ends: none is left behind by a
/// supervisor that was killed. The Process's destructor ends it at once. Errors:
/// errc::supervisor_not_started, errc::file_not_opened for the log.
[[nodiscard]] Outcome<std::unique_ptr<Process>> start_process(const Command& command);

}  // namespace daymark::supervisor
