#include "up/detach.h"

#include <array>
#include <cstdio>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/base/errors.h"

namespace daymark::cli {

namespace {

std::unexpected<Failure> system_refuses(const std::string& subject) {
  return refuse(errc::file_not_opened, subject, net::os_error_text());
}

/// The half at the terminal: ends well with the first byte, else as the other half ended.
[[noreturn]] void wait_at_terminal(const net::Descriptor& told, pid_t background) {
  char ready = 0;
  if (::read(told.get(), &ready, 1) == 1) ::_exit(0);
  int status = 0;
  ::waitpid(background, &status, 0);
  ::_exit(WIFEXITED(status) ? WEXITSTATUS(status) : 3);
}

}  // namespace

Outcome<Background> Background::begin() {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return system_refuses("--detach");
  const net::Descriptor told(ends[0]);
  net::Descriptor waiting(ends[1]);
  std::fflush(stdout);
  const pid_t background = ::fork();
  if (background < 0) return system_refuses("--detach");
  if (background > 0) {
    waiting = net::Descriptor();
    wait_at_terminal(told, background);
  }
  ::setsid();
  return Background(std::move(waiting));
}

Outcome<void> Background::ready(const std::string& log_file) {
  const net::Descriptor log(
      ::open(log_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (!log.is_open()) return system_refuses(log_file);
  const net::Descriptor nothing(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  std::fflush(stdout);
  if (nothing.is_open()) ::dup2(nothing.get(), STDIN_FILENO);
  ::dup2(log.get(), STDOUT_FILENO);
  ::dup2(log.get(), STDERR_FILENO);
  const char ready = 1;
  if (::write(waiting_.get(), &ready, 1) != 1) return system_refuses("--detach");
  waiting_ = net::Descriptor();
  return {};
}

}  // namespace daymark::cli
