// The options --data-dir and --store, which select where an authority stores its fleet.
#pragma once

#include <string>

#include "common/session.h"

namespace daymark::cli {

void add_store_options(CLI::App& command, std::string& directory, std::string& store);

/// Returns `store`, or $DAYMARK_STORE if neither option is given. With only --data-dir the variable
/// is ignored, because it may name another fleet's database. Errors: errc::usage_wrong if nothing
/// is specified.
[[nodiscard]] Outcome<std::string> store_to_use(const std::string& directory,
                                                const std::string& store);

}  // namespace daymark::cli
