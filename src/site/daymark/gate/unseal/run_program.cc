#include "daymark/gate/unseal/run_program.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/base/hex.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/program.h"
#include "daymark/net/signals.h"
#include "daymark/os/process.h"
#include "daymark/sealing/errors.h"

namespace daymark::unseal {

namespace {

// Runs a program in its own PID namespace, so that none of its descendants outlives it or us.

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

/// Everything that the namespace's init process needs, prepared before clone(2).
struct Launch {
  int program;
  char* const* arguments;
  const os::Pipe& alive;  ///< Only the parent keeps the write end open.
  bool has_terminal;
};

bool is_in_foreground() {
  return ::isatty(STDIN_FILENO) == 1 && ::tcgetpgrp(STDIN_FILENO) == ::getpgrp();
}

[[noreturn]] void exec_program(const Launch& launch, const sigset_t& signals) {
  ::pthread_sigmask(SIG_SETMASK, &signals, nullptr);
  // A script's interpreter opens the script through this descriptor, so it must survive exec.
  ::fcntl(launch.program, F_SETFD, 0);
  ::fexecve(launch.program, launch.arguments, environ);
  ::_exit(os::exec_failed_status);
}

/// The pipe covers a parent that exited before the death signal was set.
void exit_with_parent(const Launch& launch) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::close(launch.alive.write_end.get());
  pollfd watched{launch.alive.read_end.get(), POLLIN, 0};
  if (::poll(&watched, 1, 0) != 0) ::_exit(1);
}

/// The namespace has its own process IDs, so it needs its own /proc. If mounting is forbidden, most
/// programs work with the old one.
void mount_proc() {
  if (::unshare(CLONE_NEWNS) != 0) return;
  static_cast<void>(::mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr));
}

/// Reaps exited children. Returns the exit status of `program` if it is one of them.
std::optional<int> reap_children(pid_t program) {
  int status = 0;
  for (pid_t ended = ::waitpid(-1, &status, WNOHANG); ended > 0;
       ended = ::waitpid(-1, &status, WNOHANG)) {
    if (ended == program) return os::exit_status_of(status);
  }
  return std::nullopt;
}

/// Process 1 of the namespace. When it exits, the kernel kills all other processes in it.
int run_init(void* argument) {
  const Launch& launch = *static_cast<const Launch*>(argument);
  exit_with_parent(launch);
  ::setpgid(0, 0);
  mount_proc();
  sigset_t watched{};
  sigset_t before{};
  ::sigemptyset(&watched);
  ::sigaddset(&watched, SIGCHLD);
  ::sigaddset(&watched, SIGTERM);
  ::sigaddset(&watched, SIGTTOU);
  ::pthread_sigmask(SIG_BLOCK, &watched, &before);
  if (launch.has_terminal) ::tcsetpgrp(STDIN_FILENO, ::getpgrp());
  const pid_t program = ::fork();
  if (program < 0) return os::exec_failed_status;
  if (program == 0) exec_program(launch, before);
  std::optional<int> status;
  while (!status) {
    if (::sigwaitinfo(&watched, nullptr) == SIGTERM) ::kill(-1, SIGTERM);
    status = reap_children(program);
  }
  return *status;
}

Outcome<ContainedProgram> ContainedProgram::start(const gate::OpenedProgram& program,
                                                  std::vector<std::string> arguments) {
  const std::vector<char*> pointers = os::exec_array(arguments);
  os::Pipe alive;
  if (!alive.read_end.is_open()) {
    return refuse(errc::gate_not_started, program.path, net::os_error_text());
  }
  Launch launch{program.file.get(), pointers.data(), alive, is_in_foreground()};
  constexpr std::size_t stack_size = std::size_t{256} << 10U;
  std::vector<Byte> stack(stack_size);
  const pid_t pid = ::clone(run_init, stack.data() + stack.size(), CLONE_NEWPID | SIGCHLD, &launch);
  if (pid < 0) return refuse(errc::gate_not_started, program.path, net::os_error_text());
  return ContainedProgram(os::Process::adopt(pid), std::move(alive.write_end), launch.has_terminal);
}

std::optional<int> ContainedProgram::exit_status() {
  const std::optional<int> status = init_.poll();
  if (status && has_terminal_) {
    // We are in the background, where taking the terminal back would stop us with SIGTTOU.
    std::signal(SIGTTOU, SIG_IGN);
    ::tcsetpgrp(STDIN_FILENO, ::getpgrp());
  }
  return status;
}

void ContainedProgram::terminate() const {
  init_.signal(SIGTERM);
}

void ContainedProgram::kill() const {
  init_.signal(SIGKILL);
}

}  // namespace

Outcome<gate::OpenedProgram> open_allowed_program(const std::string& command,
                                                  const sealing::ReleasePolicy& policy) {
  DAYMARK_TRY(gate::OpenedProgram program, gate::open_program(command));
  const auto& listed = policy.programs;
  if (listed.empty() || std::ranges::find(listed, program.digest) != listed.end()) return program;
  return refuse(errc::grant_program, program.path, "its SHA-256 is " + to_hex(program.digest));
}

std::string decrypted_name(const std::string& sealed_file) {
  std::string out = std::filesystem::path(sealed_file).filename().string();
  constexpr std::string_view extension = ".sealed";
  if (out.ends_with(extension)) out.resize(out.size() - extension.size());
  return out.empty() ? "data" : out;
}

std::vector<std::string> with_data_path(std::vector<std::string> arguments,
                                        const std::string& path) {
  for (std::string& argument : arguments) {
    if (argument == "{}" || argument.ends_with("={}")) {
      argument.replace(argument.size() - 2, 2, path);
    }
  }
  return arguments;
}

StopSchedule::Action StopSchedule::next(Millis left, unsigned interrupts) {
  expired_ = expired_ || left <= Millis{0};
  const bool is_overdue = left_at_terminate_ && *left_at_terminate_ - left >= notice_;
  if (expired_ || interrupts > 1 || is_overdue) return Action::kill;
  if (left_at_terminate_ || (interrupts == 0 && left > notice_)) return Action::wait;
  left_at_terminate_ = left;
  return Action::terminate;
}

Outcome<ProgramResult> run_until_expiry(const gate::OpenedProgram& program,
                                        const std::vector<std::string>& arguments,
                                        const ReleaseTimer& timer, Millis notice,
                                        const std::function<void(Millis)>& on_expiring) {
  constexpr std::chrono::milliseconds poll_interval{20};
  DAYMARK_TRY(ContainedProgram running, ContainedProgram::start(program, arguments));
  std::atomic<unsigned> interrupts{0};
  const net::StopSignals signals([&] { ++interrupts; });
  StopSchedule schedule(notice);
  while (true) {
    if (const auto status = running.exit_status())
      return ProgramResult{*status, schedule.expired()};
    const Millis left = timer.left();
    const StopSchedule::Action action = schedule.next(left, interrupts);
    if (action == StopSchedule::Action::kill) running.kill();
    if (action == StopSchedule::Action::terminate) {
      if (interrupts == 0) on_expiring(left);
      running.terminate();
    }
    std::this_thread::sleep_for(poll_interval);
  }
}

}  // namespace daymark::unseal
