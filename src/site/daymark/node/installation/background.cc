#include "daymark/node/installation/background.h"

#include <cstdio>

#include <fcntl.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/os/process.h"

namespace daymark::installation {

namespace {

/// The parent's exit status if a signal kills the child before it is ready.
constexpr int killed_before_ready_status = 3;

std::unexpected<Failure> background_error(const std::string& subject) {
  return refuse(errc::file_not_opened, subject, net::os_error_text());
}

[[noreturn]] void wait_in_foreground(const net::Descriptor& from_child, pid_t pid) {
  char ready = 0;
  if (::read(from_child.get(), &ready, 1) == 1) ::_exit(0);
  os::Process child = os::Process::adopt(pid);
  const int status = child.wait();
  ::_exit(child.was_killed_by_signal() ? killed_before_ready_status : status);
}

}  // namespace

Outcome<Background> Background::begin() {
  os::Pipe pipe;
  if (!pipe.read_end.is_open()) return background_error("--detach");
  std::fflush(stdout);
  const pid_t child = ::fork();
  if (child < 0) return background_error("--detach");
  if (child > 0) {
    pipe.write_end = net::Descriptor();
    wait_in_foreground(pipe.read_end, child);
  }
  ::setsid();
  return Background(std::move(pipe.write_end));
}

Outcome<void> Background::ready(const std::string& log_file) {
  const net::Descriptor log(
      ::open(log_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (!log.is_open()) return background_error(log_file);
  const net::Descriptor nothing(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  std::fflush(stdout);
  if (nothing.is_open()) ::dup2(nothing.get(), STDIN_FILENO);
  ::dup2(log.get(), STDOUT_FILENO);
  ::dup2(log.get(), STDERR_FILENO);
  const char ready = 1;
  if (::write(to_parent_.get(), &ready, 1) != 1) return background_error("--detach");
  to_parent_ = net::Descriptor();
  return {};
}

}  // namespace daymark::installation
