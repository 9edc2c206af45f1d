#include "unseal/guard.h"

#include <array>
#include <csignal>
#include <filesystem>

#include <fcntl.h>
#include <unistd.h>

#include "daymark/gate/errors.h"

namespace daymark::cli {

namespace {

/// Nothing that the caller waits for may stay open here.
void leave_streams() {
  const int nothing = ::open("/dev/null", O_RDWR);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    ::dup2(nothing, stream);
}

[[noreturn]] void keep_watch(int ended, const std::string& path) {
  ::setsid();
  for (const int ignored : {SIGINT, SIGTERM, SIGHUP})
    std::signal(ignored, SIG_IGN);
  leave_streams();
  char none_comes = 0;
  while (::read(ended, &none_comes, 1) < 0 && errno == EINTR) {
  }
  std::error_code none;
  std::filesystem::remove_all(path, none);
  ::_exit(0);
}

}  // namespace

Outcome<Guard> Guard::over(const std::string& path) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return refuse(errc::gate_not_started, path, net::os_error_text());
  }
  const net::Descriptor ended(ends[0]);
  Guard out(ends[1]);
  const pid_t child = ::fork();
  if (child < 0) return refuse(errc::gate_not_started, path, net::os_error_text());
  if (child == 0) {
    ::close(ends[1]);
    keep_watch(ends[0], path);
  }
  return out;
}

}  // namespace daymark::cli
