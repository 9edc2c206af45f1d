// The options that say where an authority keeps its fleet: --dir, --store.
#pragma once

#include <string>

#include "common/session.h"

namespace daymark::cli {

void add_store_options(CLI::App& command, std::string& folder, std::string& store);

/// `store`, or the environment's where no option is given: who names a folder alone never means the
/// database of another fleet. Errors: errc::usage_wrong where there is nothing to use.
[[nodiscard]] Outcome<std::string> store_to_use(const std::string& folder,
                                                const std::string& store);

}  // namespace daymark::cli
