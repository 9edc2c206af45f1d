#include "daymark/os/supervisor/process.h"

#include <csignal>
#include <utility>

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/signals.h"
#include "daymark/os/supervisor/errors.h"

namespace daymark::supervisor {

namespace {

class SystemProcess final : public Process {
 public:
  explicit SystemProcess(pid_t pid) : pid_(pid) {}

  SystemProcess(const SystemProcess&) = delete;
  SystemProcess& operator=(const SystemProcess&) = delete;
  SystemProcess(SystemProcess&&) = delete;
  SystemProcess& operator=(SystemProcess&&) = delete;

  ~SystemProcess() override {
    if (pid_ < 0) return;
    signal(SIGKILL);
    ::waitpid(pid_, nullptr, 0);
  }

  std::optional<int> ended() override {
    int status = 0;
    if (pid_ < 0) return status_;
    if (::waitpid(pid_, &status, WNOHANG) != pid_) return std::nullopt;
    pid_ = -1;
    status_ = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    return status_;
  }

  void ask_end() override { signal(SIGTERM); }

  void end_now() override { signal(SIGKILL); }

 private:
  void signal(int number) const {
    if (pid_ > 0) ::kill(pid_, number);
  }

  pid_t pid_;
  int status_ = 0;
};

/// Runs in the child between fork and exec: async-signal-safe calls only. A terminal's Ctrl-C
/// reaches the supervisor alone, which ends its parts in their order.
[[noreturn]] void become(pid_t supervisor, int log, char* const* arguments) {
  ::setpgid(0, 0);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  // Whoever ended before the line above sends no signal any more.
  if (::getppid() != supervisor) ::_exit(0);
  net::unblock_stop_signals();
  const int nothing = ::open("/dev/null", O_RDONLY);
  if (nothing >= 0) ::dup2(nothing, STDIN_FILENO);
  ::dup2(log, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  ::execv(arguments[0], arguments);
  ::_exit(127);
}

}  // namespace

Outcome<std::unique_ptr<Process>> start_process(const Command& command) {
  const net::Descriptor log(
      ::open(command.log_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (!log.is_open()) return refuse(errc::file_not_opened, command.log_file, net::os_error_text());
  std::vector<std::string> copies = command.arguments;
  std::vector<char*> pointers;
  pointers.reserve(copies.size() + 1);
  for (std::string& argument : copies)
    pointers.push_back(argument.data());
  pointers.push_back(nullptr);
  const pid_t self = ::getpid();
  const pid_t pid = ::fork();
  if (pid < 0) return refuse(errc::supervisor_not_started, copies.front(), net::os_error_text());
  if (pid == 0) become(self, log.get(), pointers.data());
  ::setpgid(pid, pid);
  return std::make_unique<SystemProcess>(pid);
}

}  // namespace daymark::supervisor
