// daymark gate admin: runs a vendor's management tool on a host whose kernel gate is closed.
#include <algorithm>
#include <array>
#include <filesystem>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "gate/enforce.h"
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/shell.h"
#include "daymark/base/text.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/kernel/temporary_permit.h"
#include "daymark/gate/permits/state_directory.h"
#include "daymark/net/signals.h"
#include "daymark/node/health/report/vendor_tool.h"
#include "daymark/os/process.h"

namespace daymark::cli {

namespace {

/// Other programs need `gate open`, because only that is reported to the authority.
Outcome<std::string> find_admin_tool(const std::string& name) {
  constexpr std::array<std::string_view, 3> tools{"nvidia-smi", "amd-smi", "npu-smi"};
  if (std::ranges::count(tools, std::filesystem::path(name).filename().string()) == 0) {
    return refuse(
        errc::usage_wrong, name,
        "Specify nvidia-smi, amd-smi or npu-smi. For other programs, use `daymark gate open`.");
  }
  if (name.contains('/')) return name;
  std::optional<std::string> path = health::find_tool(name, health::system_tool_options());
  if (!path) return refuse(errc::gate_program_not_found, name);
  return *std::move(path);
}

Outcome<void> log_admin_command(const std::vector<std::string>& command, UnixMillis now) {
  // Fail if DAYMARK_HOME names no installation, rather than log to the wrong directory.
  DAYMARK_CHECK(cluster::local_governors(home_folder()));
  const installation::Directory home(home_folder());
  std::string words = calling_user() + " ran";
  for (const std::string& word : command)
    words += " " + shell_quoted(word);
  const permits::PermitLogEntry entry{
      .event = permits::PermitEvent::admin, .detail = sanitise(words), .program = command.front()};
  if (permits::append_to_log(home, entry, now)) return {};
  return refuse(errc::file_not_written, home.log("gate"));
}

Outcome<Exit> run_gate_admin(std::vector<std::string> command, const Session& session) {
  DAYMARK_TRY(command.front(), find_admin_tool(command.front()));
  if (::geteuid() != 0) return refuse(errc::usage_wrong, "gate admin", "Run this command as root.");
  // This process must outlive the tool, so that it can end the permit.
  std::stop_source ending;
  const net::StopSignals signals([&] { ending.request_stop(); });
  const auto stop_on_hangup = [](int /*number*/) { ::kill(::getpid(), SIGTERM); };
  if (std::signal(SIGHUP, SIG_IGN) != SIG_IGN) (void)std::signal(SIGHUP, stop_on_hangup);
  const auto run_tool = [&]() -> Outcome<int> {
    DAYMARK_CHECK(log_admin_command(command, session.clock()->now()));
    const os::ProcessOptions options{
        .arguments = command, .parent_death_signal = SIGTERM, .reports_exec_error = true};
    DAYMARK_TRY(os::Process tool, os::Process::start(options, errc::gate_not_started));
    return tool.wait(ending.get_token());
  };
  DAYMARK_TRY(const int status, kernel::with_temporary_permit(days(1), run_tool));
  return static_cast<Exit>(status);
}

}  // namespace

void define_gate_admin(CLI::App& command, Session& session) {
  auto arguments = std::make_shared<std::vector<std::string>>();
  add_required(command, "tool", *arguments, "The tool and its arguments");
  command.positionals_at_end();
  command.footer(
      "The command is recorded in the gate's log. The output and the exit status are the tool's.\n"
      "Example: daymark gate admin -- nvidia-smi -L");
  session.on_run(command, [arguments, &session] { return run_gate_admin(*arguments, session); });
}

}  // namespace daymark::cli
