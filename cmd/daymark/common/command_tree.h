// Walks the tree of commands. The help, the shell completion and the man pages all use it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

namespace daymark::cli {

/// Sorts the top-level commands into the groups that the help shows.
void group_commands(CLI::App& app);

/// Commands inherit the format, so call this before adding any.
void set_help_format(CLI::App& app);

/// The option's long names, without a former spelling that is accepted but no longer shown.
[[nodiscard]] std::vector<std::string> current_long_names(const CLI::Option& option);

/// Calls `see` with each command below `app`, parents first, and its full name, such as "charter
/// new".
void each_command(
    const CLI::App& app,
    const std::function<void(const CLI::App& command, const std::string& words)>& see);

/// The direct subcommands.
[[nodiscard]] std::vector<const CLI::App*> commands_of(const CLI::App& app);

/// Suggests a command for a misspelt one, within an edit distance of two. Returns an empty string
/// if none is close. `words` are the arguments after the program's name.
[[nodiscard]] std::string meant_command(const CLI::App& app, const std::vector<std::string>& words);

}  // namespace daymark::cli
