// The program's commands as data: for groups in its help, completion and man pages, so that all
// three say the same.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

namespace daymark::cli {

/// Puts every top command into one of six groups, in the order in which help shows them.
void group_commands(CLI::App& app);

/// Commands inherit the format, so call this before adding any.
void set_help_format(CLI::App& app);

/// The option's long names, without a former spelling that is accepted but no longer shown.
[[nodiscard]] std::vector<std::string> current_long_names(const CLI::Option& option);

/// Calls `see` with each command below `app`, families first, and its words: "charter new".
void each_command(
    const CLI::App& app,
    const std::function<void(const CLI::App& command, const std::string& words)>& see);

/// The commands directly below.
[[nodiscard]] std::vector<const CLI::App*> commands_of(const CLI::App& app);

/// The word that somebody meant who typed a command that does not exist: one of at most two slips;
/// empty where nothing is close. `words` are the arguments behind the program's name.
[[nodiscard]] std::string meant_command(const CLI::App& app, const std::vector<std::string>& words);

}  // namespace daymark::cli
