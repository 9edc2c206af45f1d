// How a model server was started, as far as that decides what stands open. Of the command line only
// this is kept: the rest may hold secrets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/audit/serving/report.h"

namespace daymark::serving {

struct ServerCommand {
  ServerKind kind = ServerKind::triton;
  std::uint16_t port = 8000;       ///< of its HTTP interface; both have the same by default
  bool loads_models = false;       ///< Triton: --model-control-mode=explicit
  bool polls_repository = false;   ///< Triton: --model-control-mode=poll
  std::uint16_t metrics_port = 0;  ///< Triton: 0 with --allow-metrics=false
  bool keeps_repository = false;   ///< Triton: --http-restricted-api names the model repository
};

/// `name` is the process's (/proc/PID/comm), `arguments` its command line with a NUL behind each
/// word. None for other programs. Settings in files and in the environment are not seen.
[[nodiscard]] std::optional<ServerCommand> parse_server_command(std::string_view name,
                                                                std::string_view arguments);

}  // namespace daymark::serving
