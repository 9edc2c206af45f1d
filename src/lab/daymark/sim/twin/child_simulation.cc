// Starts the program that has ideal signatures, and hands it a plan. Plan and answer lie in files
// in memory, so that neither side waits for the other.
#include <csignal>
#include <filesystem>

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/net/descriptor.h"
#include "daymark/net/signals.h"
#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark::twin {

namespace {

constexpr const char* program_name = "daymark-twin";

Outcome<std::string> path_beside() {
  std::error_code failed;
  const std::filesystem::path own = std::filesystem::read_symlink("/proc/self/exe", failed);
  const std::filesystem::path beside = own.parent_path() / program_name;
  if (failed || ::access(beside.c_str(), X_OK) != 0) {
    return refuse(errc::twin_program, beside.string());
  }
  return beside.string();
}

Outcome<net::Descriptor> memory_file(std::string_view content) {
  net::Descriptor out(::memfd_create("twin", MFD_CLOEXEC));
  while (out.is_open() && !content.empty()) {
    const ssize_t written = ::write(out.get(), content.data(), content.size());
    if (written <= 0) return refuse(errc::twin_program, program_name, net::os_error_text());
    content.remove_prefix(static_cast<std::size_t>(written));
  }
  const bool ready = out.is_open() && ::lseek(out.get(), 0, SEEK_SET) == 0;
  if (!ready) return refuse(errc::twin_program, program_name, net::os_error_text());
  return out;
}

std::string content_of(const net::Descriptor& file) {
  std::string out(static_cast<std::size_t>(std::max<off_t>(::lseek(file.get(), 0, SEEK_END), 0)),
                  '\0');
  std::size_t at = 0;
  while (at < out.size()) {
    const ssize_t got =
        ::pread(file.get(), out.data() + at, out.size() - at, static_cast<off_t>(at));
    if (got <= 0) break;
    at += static_cast<std::size_t>(got);
  }
  out.resize(at);
  return out;
}

/// In the child, between fork and exec: only what is safe there.
[[noreturn]] void become(const char* path, int input, int output, pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (::getppid() != parent) ::_exit(127);  // it ended before that was said
  net::unblock_stop_signals();
  if (::dup2(input, STDIN_FILENO) >= 0 && ::dup2(output, STDOUT_FILENO) >= 0) {
    ::execl(path, program_name, nullptr);
  }
  ::_exit(127);
}

/// Waits for the child's end without taking its status, so that its id stays its own as long as it
/// may be told to stop.
void await(pid_t child, const std::stop_token& stop) {
  const std::stop_callback end(stop, [child] { ::kill(child, SIGTERM); });
  siginfo_t info{};
  while (::waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOWAIT) != 0) {
    if (errno != EINTR) return;
  }
}

}  // namespace

Outcome<FleetOutcome> play_beside(const TwinPlan& plan, const std::stop_token& stop) {
  DAYMARK_CHECK(check(plan));
  DAYMARK_TRY(const std::string path, path_beside());
  DAYMARK_TRY(const net::Descriptor input, memory_file(plan_to_json(plan)));
  DAYMARK_TRY(const net::Descriptor output, memory_file({}));
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) return refuse(errc::twin_program, path, net::os_error_text());
  if (child == 0) become(path.c_str(), input.get(), output.get(), parent);
  await(child, stop);
  int status = 0;
  ::waitpid(child, &status, 0);
  if (stop.stop_requested() || WIFSIGNALED(status)) return refuse(errc::twin_stopped, "twin");
  if (WEXITSTATUS(status) != 0) return refuse(errc::twin_program, path);
  return answer_from_json(content_of(output));
}

}  // namespace daymark::twin
