// Runs a simulation in `daymark-twin`, which has ideal signatures. The plan and the reply are
// passed in memory files, so that neither process can block on a full pipe.
#include <csignal>
#include <filesystem>

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include "daymark/net/descriptor.h"
#include "daymark/os/proc_fs.h"
#include "daymark/os/process.h"
#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark::twin {

namespace {

constexpr const char* program_name = "daymark-twin";

Outcome<std::string> program_path() {
  const std::filesystem::path own = os::own_executable();
  const std::filesystem::path path = own.parent_path() / program_name;
  if (own.empty() || ::access(path.c_str(), X_OK) != 0) {
    return refuse(errc::twin_program, path.string());
  }
  return path.string();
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

}  // namespace

Outcome<FleetOutcome> simulate_in_child(const TwinPlan& plan, const std::stop_token& stop) {
  DAYMARK_CHECK(check(plan));
  DAYMARK_TRY(const std::string path, program_path());
  DAYMARK_TRY(const net::Descriptor input, memory_file(plan_to_json(plan)));
  DAYMARK_TRY(const net::Descriptor output, memory_file({}));
  os::ProcessOptions options{.arguments = {program_name}, .program = path};
  options.input = input.get();
  options.output = output.get();
  options.parent_death_signal = SIGTERM;
  DAYMARK_TRY(os::Process child, os::Process::start(options, errc::twin_program));
  const int status = child.wait(stop);
  if (stop.stop_requested() || child.was_killed_by_signal()) {
    return refuse(errc::twin_stopped, "twin");
  }
  if (status != 0) return refuse(errc::twin_program, path);
  return answer_from_json(content_of(output));
}

}  // namespace daymark::twin
