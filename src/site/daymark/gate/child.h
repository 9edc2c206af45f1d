// The processes that `gate run` controls: one program and everything that it starts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "daymark/gate/program.h"

namespace daymark::gate {

/// A program in its own process group. The destructor kills the whole group.
class Child {
 public:
  /// Starts `program`, and returns once it is running. `arguments` includes argv[0]. Errors:
  /// errc::gate_not_started.
  [[nodiscard]] static Outcome<Child> start(const OpenedProgram& program,
                                            const std::vector<std::string>& arguments);

  Child(Child&& other) noexcept : pid_(std::exchange(other.pid_, -1)) {}

  Child& operator=(Child&&) = delete;
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;
  ~Child();

  /// The process group ID, which is also the first process's ID, or -1 after it has exited.
  [[nodiscard]] pid_t group() const { return pid_; }

  /// The exit status once the program has exited, or 128 plus the signal that killed it.
  [[nodiscard]] std::optional<int> ended();

  /// The checkpoint signal (SIGUSR1): save your work, you may be paused.
  void ask_checkpoint() const;
  void pause() const;
  void resume() const;
  /// Sends SIGTERM, and resumes the job so that it can handle the signal.
  void ask_end() const;
  /// Sends SIGKILL.
  void end_now() const;

 private:
  explicit Child(pid_t pid) : pid_(pid) {}

  void signal(int number) const;

  pid_t pid_ = -1;
};

}  // namespace daymark::gate
