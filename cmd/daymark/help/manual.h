// Man pages and shell completion, made of the program's own commands.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

namespace daymark::cli {

/// The man page of `command`, in roff (man(7)). `words` is its full name, such as "charter new", or
/// empty for the program itself.
[[nodiscard]] std::string man_page(const CLI::App& command, const std::string& words);

/// A bash script that completes commands and options. It works in zsh after `bashcompinit`.
[[nodiscard]] std::string bash_completion(const CLI::App& app);

}  // namespace daymark::cli
