// The command-line options of a model server that affect its exposure. Other arguments are not
// kept, because they may contain secrets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/audit/serving/report.h"

namespace daymark::serving {

struct ServerCommand {
  ServerKind kind = ServerKind::triton;
  std::uint16_t port = 8000;       ///< The HTTP port. Both servers have the same default.
  bool loads_models = false;       ///< Triton: --model-control-mode=explicit
  bool polls_repository = false;   ///< Triton: --model-control-mode=poll
  std::uint16_t metrics_port = 0;  ///< Triton: 0 with --allow-metrics=false
  bool keeps_repository = false;   ///< Triton: --http-restricted-api covers the model repository
};

/// `name` is the process name (/proc/PID/comm), and `arguments` is its NUL-separated command line.
/// Returns nothing for other programs. Settings in files and environment variables are not
/// detected.
[[nodiscard]] std::optional<ServerCommand> parse_server_command(std::string_view name,
                                                                std::string_view arguments);

}  // namespace daymark::serving
