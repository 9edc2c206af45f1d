#include "daymark/gate/unseal/cleanup_guard.h"

#include <cerrno>
#include <csignal>
#include <filesystem>

#include <fcntl.h>
#include <unistd.h>

#include "daymark/gate/errors.h"
#include "daymark/os/process.h"

namespace daymark::unseal {

namespace {

int remove_when_closed(const os::Pipe& alive, const std::string& path) {
  ::close(alive.write_end.get());
  ::setsid();
  for (const int ignored : {SIGINT, SIGTERM, SIGHUP})
    std::signal(ignored, SIG_IGN);
  // Whoever reads our parent's output must not wait for this process.
  const int null = ::open("/dev/null", O_RDWR);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    ::dup2(null, stream);
  char unused = 0;
  while (::read(alive.read_end.get(), &unused, 1) < 0 && errno == EINTR) {
  }
  std::error_code ignored;
  std::filesystem::remove_all(path, ignored);
  return 0;
}

}  // namespace

Outcome<CleanupGuard> CleanupGuard::start(const std::string& path) {
  os::Pipe alive;
  if (!alive.read_end.is_open()) return refuse(errc::gate_not_started, path, net::os_error_text());
  const auto body = [&] { return remove_when_closed(alive, path); };
  DAYMARK_TRY(os::Process helper, os::Process::fork(body, errc::gate_not_started, path));
  helper.release();
  return CleanupGuard(std::move(alive.write_end));
}

}  // namespace daymark::unseal
