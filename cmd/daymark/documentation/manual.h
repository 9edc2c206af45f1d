// Man pages and shell completion, made of the program's own commands.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

namespace daymark::cli {

/// The page of `command`, whose words are "charter new", in roff (man(7)); of the program itself
/// where there are none.
[[nodiscard]] std::string man_page(const CLI::App& command, const std::string& words);

/// A script for bash that completes commands and options; zsh takes it after `bashcompinit`.
[[nodiscard]] std::string bash_completion(const CLI::App& app);

}  // namespace daymark::cli
