// Explains a command line that could not be parsed.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/base/error_table.h"

namespace daymark::cli {

/// Says what is wrong and where to find help. `meant` is the command that the user probably meant
/// to type, or empty.
[[nodiscard]] std::string usage_error_text(const CLI::App& app, const CLI::ParseError& error,
                                           const std::string& meant, Language language);

}  // namespace daymark::cli
