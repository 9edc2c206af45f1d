// Finds and runs a vendor's command-line tool, with read-only arguments and without a shell.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/error.h"
#include "daymark/base/time.h"
#include "daymark/node/health/report/tool_output.h"

namespace daymark::health {

struct ToolOptions {
  /// The tool is taken from the first of these directories that has it.
  std::vector<std::string> directories;
  /// NAME=VALUE entries. LC_ALL is replaced.
  std::vector<std::string> environment;
  Millis deadline = seconds(30);  ///< For each run.
  std::size_t output_bytes_max = std::size_t{8} << 20U;
};

/// Uses this process's environment, and the absolute directories of its PATH followed by those in
/// which the vendors install their tools.
[[nodiscard]] ToolOptions system_tool_options();

/// Returns the path of the first program with this name in the options' directories.
[[nodiscard]] std::optional<std::string> find_tool(std::string_view name,
                                                   const ToolOptions& options);

struct ToolResult {
  std::string_view tool;  ///< "nvidia-smi", "amd-smi" or "npu-smi".
  /// errc::device_tool_missing, device_tool_failed, device_tool_timeout or device_tool_output.
  std::optional<Errc> error;
  std::optional<int> exit_status;
  /// Which of a fixed list of well-known messages the tool printed. Its own text is not kept,
  /// because it can quote identifiers.
  std::vector<std::string_view> messages;
  Millis duration;
  /// A tool that failed for one card may still have listed the others.
  std::vector<ToolCard> cards;
};

/// Runs the tool of "nvidia", "amd" or "ascend". It returns soon after the deadline, even if the
/// tool is blocked in the kernel and cannot be killed.
[[nodiscard]] ToolResult run_vendor_tool(std::string_view vendor, const ToolOptions& options,
                                         Clock& clock);

}  // namespace daymark::health
