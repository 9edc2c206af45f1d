// A program whose whole offspring ends with it, and with this process, however that ends.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/program.h"
#include "daymark/net/descriptor.h"

namespace daymark::cli {

/// The program runs in a process namespace of its own, so that nothing it starts outlives it. At a
/// terminal it reads what is typed, Ctrl-C included.
class ContainedProgram {
 public:
  /// Start it before any thread begins, with the right to make namespaces (MemoryFolder gives it).
  /// Errors: errc::gate_not_started.
  [[nodiscard]] static Outcome<ContainedProgram> start(const gate::OpenedProgram& program,
                                                       const std::vector<std::string>& arguments);

  ContainedProgram(ContainedProgram&& other) noexcept
      : pid_(std::exchange(other.pid_, -1)),
        alive_(std::move(other.alive_)),
        at_terminal_(other.at_terminal_) {}

  ContainedProgram& operator=(ContainedProgram&&) = delete;
  ContainedProgram(const ContainedProgram&) = delete;
  ContainedProgram& operator=(const ContainedProgram&) = delete;
  /// Ends it.
  ~ContainedProgram();

  /// Its exit status once it has ended, or 128 + the signal that ended it.
  [[nodiscard]] std::optional<int> ended();
  /// SIGTERM to the program and all that it started.
  void ask_end() const;
  void end_now() const;

 private:
  ContainedProgram(pid_t pid, net::Descriptor alive, bool at_terminal)
      : pid_(pid), alive_(std::move(alive)), at_terminal_(at_terminal) {}

  pid_t pid_ = -1;
  net::Descriptor alive_;     ///< by which the namespace sees this process end
  bool at_terminal_ = false;  ///< what is typed goes to the program
};

}  // namespace daymark::cli
