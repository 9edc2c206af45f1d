// The options of every command that talks to one chip's governor.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/base/failure.h"

namespace daymark::cli {

/// A socket, or a chip of the installation of `daymark up`.
struct GovernorAccess {
  std::string socket;
  std::string chip;  ///< name, id, or the beginning of an id
};

/// Adds --governor, which is returned, and --chip.
CLI::Option* add_governor_options(CLI::App& command, GovernorAccess& access);

/// The socket. Where neither is named, that of the installation's only chip. Errors:
/// errc::usage_wrong with the chips there are.
[[nodiscard]] Outcome<std::string> socket_of(const GovernorAccess& access);

}  // namespace daymark::cli
