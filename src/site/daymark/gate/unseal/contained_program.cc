#include "daymark/gate/unseal/contained_program.h"

#include <csignal>

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/gate/errors.h"

namespace daymark::unseal {

namespace {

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

}  // namespace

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

}  // namespace daymark::unseal
