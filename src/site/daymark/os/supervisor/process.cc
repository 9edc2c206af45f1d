#include "daymark/os/supervisor/process.h"

#include <csignal>
#include <utility>

#include <fcntl.h>

#include "daymark/base/errors.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/process.h"
#include "daymark/os/supervisor/errors.h"

namespace daymark::supervisor {

namespace {

class SystemProcess final : public Process {
 public:
  explicit SystemProcess(os::Process process) : process_(std::move(process)) {}

  std::optional<int> ended() override { return process_.poll(); }

  void ask_end() override { process_.signal(SIGTERM); }

  void end_now() override { process_.signal(SIGKILL); }

 private:
  os::Process process_;
};

}  // namespace

Outcome<std::unique_ptr<Process>> start_process(const Command& command) {
  const net::Descriptor log(
      ::open(command.log_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (!log.is_open()) return refuse(errc::file_not_opened, command.log_file, net::os_error_text());
  // With its own group the child does not see Ctrl-C, so the supervisor can stop services in order.
  const os::ProcessOptions options{.arguments = command.arguments,
                                   .input = os::null_stream,
                                   .output = log.get(),
                                   .errors = log.get(),
                                   .group = os::ProcessGroup::own,
                                   .parent_death_signal = SIGTERM};
  DAYMARK_TRY(os::Process process, os::Process::start(options, errc::supervisor_not_started));
  return std::make_unique<SystemProcess>(std::move(process));
}

}  // namespace daymark::supervisor
