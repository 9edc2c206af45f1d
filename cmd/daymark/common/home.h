// Finds the default installation and its GPUs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/node/installation/context.h"

namespace daymark::cli {

inline constexpr const char* home_help =
    "Installation directory (default: $DAYMARK_HOME, or ~/.daymark)";

/// Returns the absolute path of `asked` or, if that is empty, of the default installation.
[[nodiscard]] std::string home_folder(const std::string& asked = {});

/// The paths of the maker, owner, regulator and authority keys in the default installation.
[[nodiscard]] std::vector<std::string> home_keys();

/// The one GPU of `home` that has this name, chip ID or start of a chip ID. Errors:
/// errc::usage_wrong, listing the GPUs to choose from.
[[nodiscard]] Outcome<installation::ContextChip> home_chip(const installation::Context& home,
                                                           const std::string& text,
                                                           Language language);

/// Accepts a chip ID, or the name or ID prefix of a GPU in the default installation. Errors:
/// errc::usage_wrong, listing the GPUs to choose from.
[[nodiscard]] Outcome<std::string> chip_id_of(const std::string& text);

/// True if this GPU of the default installation is missing from the machine.
[[nodiscard]] bool is_absent(const installation::ContextChip& chip);

/// Like is_absent(), given the governor's socket. It is false for a GPU of another installation.
[[nodiscard]] bool is_absent_at(const std::string& socket);

/// Reads the context file that `daymark up` writes to the default installation. It is empty if
/// `daymark up` never ran there. Errors: those of read_text and parse_context.
[[nodiscard]] Outcome<std::optional<installation::Context>> home_context();

}  // namespace daymark::cli
