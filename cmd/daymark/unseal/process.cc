#include "unseal/process.h"

#include <array>
#include <csignal>

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/gate/errors.h"

namespace daymark::cli {

namespace {

/// What the first process of the namespace needs, prepared before it is there.
struct Launch {
  int program;
  char* const* arguments;
  std::array<int, 2> alive;  ///< a pipe that only the starting process keeps open for writing
  bool at_terminal;
};

bool is_in_foreground() {
  return ::isatty(STDIN_FILENO) == 1 && ::tcgetpgrp(STDIN_FILENO) == ::getpgrp();
}

int status_of(int status) {
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/// A script's interpreter opens it by its descriptor, which must stay open for that.
[[noreturn]] void become_program(const Launch& launch, const sigset_t& signals) {
  ::pthread_sigmask(SIG_SETMASK, &signals, nullptr);
  ::fcntl(launch.program, F_SETFD, 0);
  ::fexecve(launch.program, launch.arguments, environ);
  ::_exit(127);
}

/// Ends with the starting process, which may have ended already.
void end_with_parent(const Launch& launch) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::close(launch.alive[1]);
  pollfd watched{launch.alive[0], POLLIN, 0};
  if (::poll(&watched, 1, 0) != 0) ::_exit(1);
}

/// Processes are numbered anew here, so /proc has to be, too. Where that is forbidden, the old one
/// serves most programs.
void mount_processes() {
  if (::unshare(CLONE_NEWNS) != 0) return;
  static_cast<void>(::mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr));
}

/// Collects whoever has ended; the status of `program` once it is among them.
std::optional<int> collect(pid_t program) {
  int status = 0;
  for (pid_t ended = ::waitpid(-1, &status, WNOHANG); ended > 0;
       ended = ::waitpid(-1, &status, WNOHANG)) {
    if (ended == program) return status_of(status);
  }
  return std::nullopt;
}

/// The first process of a namespace: when it ends, the kernel ends all others in it.
int run_first(void* argument) {
  const Launch& launch = *static_cast<const Launch*>(argument);
  end_with_parent(launch);
  ::setpgid(0, 0);
  mount_processes();
  sigset_t watched{};
  sigset_t before{};
  ::sigemptyset(&watched);
  ::sigaddset(&watched, SIGCHLD);
  ::sigaddset(&watched, SIGTERM);
  ::sigaddset(&watched, SIGTTOU);
  ::pthread_sigmask(SIG_BLOCK, &watched, &before);
  if (launch.at_terminal) ::tcsetpgrp(STDIN_FILENO, ::getpgrp());
  const pid_t program = ::fork();
  if (program < 0) return 127;
  if (program == 0) become_program(launch, before);
  std::optional<int> status;
  while (!status) {
    const int signal = ::sigwaitinfo(&watched, nullptr);
    if (signal == SIGTERM) ::kill(-1, SIGTERM);
    status = collect(program);
  }
  return *status;
}

}  // namespace

Outcome<ContainedProgram> ContainedProgram::start(const gate::OpenedProgram& program,
                                                  const std::vector<std::string>& arguments) {
  std::vector<std::string> copies = arguments;
  std::vector<char*> pointers;
  pointers.reserve(copies.size() + 1);
  for (std::string& argument : copies)
    pointers.push_back(argument.data());
  pointers.push_back(nullptr);
  Launch launch{program.file.get(), pointers.data(), {}, is_in_foreground()};
  if (::pipe2(launch.alive.data(), O_CLOEXEC) != 0) {
    return refuse(errc::gate_not_started, program.path, net::os_error_text());
  }
  const net::Descriptor read_end(launch.alive[0]);
  net::Descriptor write_end(launch.alive[1]);
  constexpr std::size_t stack_size = std::size_t{256} << 10U;
  std::vector<Byte> stack(stack_size);
  const pid_t pid =
      ::clone(run_first, stack.data() + stack.size(), CLONE_NEWPID | SIGCHLD, &launch);
  if (pid < 0) return refuse(errc::gate_not_started, program.path, net::os_error_text());
  return ContainedProgram(pid, std::move(write_end), launch.at_terminal);
}

ContainedProgram::~ContainedProgram() {
  if (pid_ < 0) return;
  end_now();
  ::waitpid(pid_, nullptr, 0);
}

std::optional<int> ContainedProgram::ended() {
  int status = 0;
  if (pid_ < 0 || ::waitpid(pid_, &status, WNOHANG) != pid_) return std::nullopt;
  pid_ = -1;
  if (at_terminal_) {
    // Taken back from the background, where this would else stop the process.
    std::signal(SIGTTOU, SIG_IGN);
    ::tcsetpgrp(STDIN_FILENO, ::getpgrp());
  }
  return status_of(status);
}

void ContainedProgram::ask_end() const {
  if (pid_ > 0) ::kill(pid_, SIGTERM);
}

void ContainedProgram::end_now() const {
  if (pid_ > 0) ::kill(pid_, SIGKILL);
}

}  // namespace daymark::cli
