// The layout and the language of --help.
#pragma once

#include "common/session.h"

namespace daymark::cli {

/// Commands inherit the format, so call this before adding any.
void set_help_format(CLI::App& app, const Session& session);

/// The names of an option without its hidden aliases, such as "-h,--help".
[[nodiscard]] std::string shown_names(const CLI::Option& option);

}  // namespace daymark::cli
