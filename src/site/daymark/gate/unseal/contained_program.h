// Runs a program in its own PID namespace, so that none of its descendants outlives it or us.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "daymark/gate/program.h"
#include "daymark/os/process.h"

namespace daymark::unseal {

/// On a terminal the program is in the foreground and receives Ctrl-C. The destructor kills it.
class ContainedProgram {
 public:
  /// Call this before any thread starts. It needs the right to create namespaces, which
  /// MemoryDirectory provides. Errors: errc::gate_not_started.
  [[nodiscard]] static Outcome<ContainedProgram> start(const gate::OpenedProgram& program,
                                                       std::vector<std::string> arguments);

  /// The exit status, or 128 + the signal that killed the program. Nothing while it is running.
  [[nodiscard]] std::optional<int> exit_status();

  /// Sends SIGTERM to the program and all its descendants.
  void terminate() const;
  void kill() const;

 private:
  ContainedProgram(os::Process init, net::Descriptor alive, bool has_terminal)
      : init_(std::move(init)), alive_(std::move(alive)), has_terminal_(has_terminal) {}

  os::Process init_;       ///< Process 1 of the namespace.
  net::Descriptor alive_;  ///< Lets `init_` detect that this process has exited.
  bool has_terminal_ = false;
};

}  // namespace daymark::unseal
