// The model servers that run on this machine: found by their programs' names, and asked nothing.
#pragma once

#include <string>
#include <vector>

#include "daymark/audit/serving/server_command.h"

namespace daymark::serving {

struct LocalServer {
  std::string process;  ///< its id
  ServerCommand command;
  bool is_everywhere = false;  ///< takes connections at every address
  /// Where this machine reaches it by its loopback; empty where it doesn't listen there, is in
  /// another network namespace, or belongs to another user.
  std::string url;
  bool has_metrics = false;  ///< Triton's own port for them takes connections
};

/// Reads /proc below `root`; empty for the machine itself.
[[nodiscard]] std::vector<LocalServer> find_servers(const std::string& root = {});

}  // namespace daymark::serving
