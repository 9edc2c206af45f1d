// The installation that a command means where nobody names one.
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

/// `asked`, else the default, as an absolute path.
[[nodiscard]] std::string home_folder(const std::string& asked = {});

/// The secret keys of owner, maker, regulator and authority that lie in the default installation.
[[nodiscard]] std::vector<std::string> home_keys();

/// The one GPU of `home` that has this name, chip ID or start of a chip ID. Errors:
/// errc::usage_wrong, listing the GPUs to choose from.
[[nodiscard]] Outcome<installation::ContextChip> home_chip(const installation::Context& home,
                                                           const std::string& text,
                                                           Language language);

/// The id of a chip that is named by it, or by name or beginning in the default installation.
/// Errors: errc::usage_wrong with the chips there are.
[[nodiscard]] Outcome<std::string> chip_id_of(const std::string& text);

/// Whether the accelerator of this chip of the default installation is not in the machine.
[[nodiscard]] bool is_absent(const installation::ContextChip& chip);

/// The same by the chip's socket; false for one that is not of the default installation.
[[nodiscard]] bool is_absent_at(const std::string& socket);

/// What `daymark up` left for commands in the default folder; none where it never ran there.
/// Errors: those of read_text and parse_context.
[[nodiscard]] Outcome<std::optional<installation::Context>> home_context();

}  // namespace daymark::cli
