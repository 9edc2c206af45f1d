// The options of every command that talks to one GPU's governor.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/base/failure.h"

namespace daymark::cli {

/// Selects a governor by its socket, or by a GPU of the local installation.
struct GovernorAccess {
  std::string socket;
  std::string chip;  ///< Name, serial number or chip ID prefix.
};

/// Adds --governor.
CLI::Option* add_governor_socket(CLI::App& command, std::string& socket);

/// Adds --governor and --gpu. Returns --governor.
CLI::Option* add_governor_options(CLI::App& command, GovernorAccess& access);

/// Returns the governor's socket. Without either option, the installation must have exactly one
/// GPU. Errors: errc::usage_wrong, listing the GPUs to choose from.
[[nodiscard]] Outcome<std::string> socket_of(const GovernorAccess& access);

}  // namespace daymark::cli
