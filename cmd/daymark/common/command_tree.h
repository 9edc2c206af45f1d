// Builds the tree of commands from commands.def, and walks it.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/session.h"

namespace daymark::cli {

/// The arguments after the program's name.
using Words = std::vector<std::string>;

/// The index of the first argument after the global options.
[[nodiscard]] std::size_t command_index(const Words& words);

/// True if `words`, such as "gpu list", are the present or the released name of a command.
[[nodiscard]] bool is_command(std::string_view words);

/// Adds the commands that `typed` can reach. Defining all of them would take longer than most
/// commands run, and schedulers wait for the gate's answer. A released name is defined by the same
/// function as the present one, so it has the same options, output and exit status.
void add_commands(CLI::App& app, Session& session, const Words& typed);

/// The direct subcommands, without hidden aliases.
[[nodiscard]] std::vector<const CLI::App*> commands_of(const CLI::App& app);

/// Calls `visit` with each command below `app`, parents first, and its full name, such as "charter
/// new".
void each_command(
    const CLI::App& app,
    const std::function<void(const CLI::App& command, const std::string& words)>& visit);

/// The full name of a command, such as "daymark order draft".
[[nodiscard]] std::string full_name(const CLI::App& command);

/// Suggests a command for a word that is misspelt or lacks its group. Returns an empty string if
/// none is close.
[[nodiscard]] std::string meant_command(const CLI::App& app, const Words& typed);

/// Suggests an option of `command` for the first word that looks like an option but is none.
/// Returns an empty string if none is close.
[[nodiscard]] std::string meant_option(const CLI::App& command, const Words& unexpected);

}  // namespace daymark::cli
