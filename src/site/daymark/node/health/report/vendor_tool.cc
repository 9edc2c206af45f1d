#include "daymark/node/health/report/vendor_tool.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <sstream>

#include <poll.h>
#include <unistd.h>

#include "daymark/base/text.h"
#include "daymark/device/errors.h"
#include "daymark/os/process.h"

namespace daymark::health {

namespace {

using ToolArguments = std::vector<std::string>;

constexpr int tool_poll_ms = 20;

/// Parts of the tools' error messages, in lower case.
constexpr auto known_tool_messages = std::to_array<std::string_view>({
    "driver/library version mismatch",
    "couldn't communicate with the nvidia driver",
    "failed to initialize nvml",
    "unable to determine the device handle",
    "no devices were found",
    "gpu is lost",
    "gpu requires reset",
    "unknown error",
    "insufficient permissions",
    "not a valid field to query",
    "missing the following required groups",
    "driver not initialized",
    "traceback (most recent call last)",
    "dcmi module initialize failed",
    "because the device is used",
    "error while loading shared libraries",
    "permission denied",
});

struct VendorTool {
  std::string_view name;
  std::vector<ToolArguments> runs;
  std::vector<ToolCard> (*read)(const std::vector<std::string>& outputs);
};

VendorTool tool_of(std::string_view vendor) {
  using Outputs = const std::vector<std::string>&;
  if (vendor == "nvidia") {
    return {"nvidia-smi", {{std::string(nvidia_smi_query), "--format=csv"}}, [](Outputs outputs) {
              return read_nvidia_smi(outputs[0]);
            }};
  }
  if (vendor == "amd") {
    return {"amd-smi",
            {{"list", "--json"},
             {"static", "--asic", "--board", "--json"},
             {"metric", "--usage", "--power", "--clock", "--temperature", "--mem-usage", "--json"}},
            [](Outputs outputs) { return read_amd_smi(outputs[0], outputs[1], outputs[2]); }};
  }
  return {"npu-smi", {{"info"}}, [](Outputs outputs) { return read_npu_smi(outputs[0]); }};
}

/// amd-smi is a Python program, which would otherwise write its bytecode cache.
std::vector<std::string> tool_environment(const ToolOptions& options) {
  std::vector<std::string> out = options.environment;
  std::erase_if(out, [](const std::string& entry) { return entry.starts_with("LC_ALL="); });
  out.insert(out.end(), {"LC_ALL=C", "PYTHONDONTWRITEBYTECODE=1"});
  return out;
}

struct ToolRun {
  std::optional<Errc> error;
  std::optional<int> exit_status;
  std::array<std::string, 2> text;  ///< Standard output and standard error.
};

/// Waits briefly for output. Returns false if there was none and neither pipe has just closed.
bool read_tool_pipes(std::array<os::Pipe, 2>& pipes, ToolRun& run) {
  std::array<pollfd, 2> waiting{
      {{pipes[0].read_end.get(), POLLIN, 0}, {pipes[1].read_end.get(), POLLIN, 0}}};
  if (::poll(waiting.data(), waiting.size(), tool_poll_ms) == 0) return false;
  std::array<char, 16384> buffer{};
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    if (waiting[i].revents == 0) continue;
    const ssize_t size = ::read(waiting[i].fd, buffer.data(), buffer.size());
    if (size > 0) run.text[i].append(buffer.data(), static_cast<std::size_t>(size));
    if (size <= 0) pipes[i].read_end.reset();
  }
  return true;
}

/// A process that is blocked in a GPU driver may never exit, so this waits for only a second.
void stop_tool(os::Process& tool) {
  tool.signal_group(SIGKILL);
  for (int waited_ms = 0; waited_ms < 1000 && !tool.poll(); waited_ms += tool_poll_ms)
    ::poll(nullptr, 0, tool_poll_ms);
  tool.release();
}

ToolRun run_tool_once(const ToolArguments& arguments, const ToolOptions& options, Clock& clock) {
  std::array<os::Pipe, 2> pipes;
  ToolRun out;
  out.error = errc::device_tool_failed;
  if (!pipes[0].read_end.is_open() || !pipes[1].read_end.is_open()) return out;
  Outcome<os::Process> tool = os::Process::start({.arguments = arguments,
                                                  .environment = tool_environment(options),
                                                  .input = os::null_stream,
                                                  .output = pipes[0].write_end.get(),
                                                  .errors = pipes[1].write_end.get(),
                                                  .group = os::ProcessGroup::own_killed_on_exit,
                                                  .parent_death_signal = SIGKILL},
                                                 errc::device_tool_failed);
  if (!tool) return out;
  for (os::Pipe& pipe : pipes)
    pipe.write_end.reset();
  const TickMillis start = clock.tick();
  // The exit is noted before the pipes are read, so that the last output is not lost.
  while (read_tool_pipes(pipes, out) || !out.exit_status) {
    const bool is_too_long = out.text[0].size() + out.text[1].size() > options.output_bytes_max;
    if (is_too_long || clock.tick() - start > options.deadline) {
      stop_tool(*tool);
      return {is_too_long ? errc::device_tool_output : errc::device_tool_timeout, {}, {}};
    }
    out.exit_status = tool->poll();
  }
  if (out.exit_status == 0) out.error.reset();
  return out;
}

}  // namespace

std::optional<std::string> find_tool(std::string_view name, const ToolOptions& options) {
  for (const std::string& directory : options.directories) {
    std::string path = directory + "/" + std::string(name);
    std::error_code ignored;
    if (std::filesystem::is_regular_file(path, ignored) && ::access(path.c_str(), X_OK) == 0)
      return path;
  }
  return std::nullopt;
}

ToolOptions system_tool_options() {
  ToolOptions out;
  for (char* const* entry = environ; *entry != nullptr; ++entry) {
    const std::string& variable = out.environment.emplace_back(*entry);
    if (!variable.starts_with("PATH=")) continue;
    std::istringstream path(variable.substr(variable.find('=') + 1));
    for (std::string directory; std::getline(path, directory, ':');)
      if (directory.starts_with('/')) out.directories.push_back(directory);
  }
  out.directories.insert(
      out.directories.end(),
      {"/usr/bin", "/usr/local/nvidia/bin", "/run/nvidia/driver/usr/bin", "/opt/rocm/bin",
       "/usr/local/sbin", "/usr/local/bin", "/usr/local/Ascend/driver/tools"});
  return out;
}

ToolResult run_vendor_tool(std::string_view vendor, const ToolOptions& options, Clock& clock) {
  const VendorTool tool = tool_of(vendor);
  ToolResult out;
  out.tool = tool.name;
  const std::optional<std::string> program = find_tool(tool.name, options);
  if (!program) {
    out.error = errc::device_tool_missing;
    return out;
  }
  const TickMillis start = clock.tick();
  std::vector<std::string> outputs(tool.runs.size());
  std::string printed;
  for (std::size_t i = 0; i < tool.runs.size() && !out.error; ++i) {
    ToolArguments arguments = tool.runs[i];
    arguments.insert(arguments.begin(), *program);
    ToolRun run = run_tool_once(arguments, options, clock);
    out.error = run.error;
    out.exit_status = run.exit_status;
    printed += ascii_lower(run.text[0] + run.text[1]);
    outputs[i] = std::move(run.text[0]);
  }
  out.duration = clock.tick() - start;
  std::ranges::copy_if(known_tool_messages, std::back_inserter(out.messages),
                       [&](std::string_view message) { return printed.contains(message); });
  out.cards = tool.read(outputs);
  if (!out.error && out.cards.empty()) out.error = errc::device_tool_output;
  return out;
}

}  // namespace daymark::health
