// Finds the model servers on this machine by their process names and command lines, without
// contacting them.
#pragma once

#include <string>
#include <vector>

#include "daymark/audit/serving/server_command.h"

namespace daymark::serving {

struct LocalServer {
  std::string process;  ///< The process ID.
  ServerCommand command;
  bool is_everywhere = false;  ///< True if it listens on all addresses.
  /// Its loopback URL. This is empty if it does not listen on loopback, is in another network
  /// namespace, or cannot be inspected by this user.
  std::string url;
  bool has_metrics = false;  ///< True if Triton listens on its metrics port.
};

/// `root` is prepended to /proc.
[[nodiscard]] std::vector<LocalServer> find_servers(const std::string& root = {});

}  // namespace daymark::serving
