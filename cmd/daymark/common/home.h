// Finds the default installation and its GPUs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/authority_access.h"

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/node/installation/context.h"

namespace daymark::cli {

/// Returns the absolute path of `given` or, if that is empty, of the default installation.
[[nodiscard]] std::string home_folder(const std::string& given = {});

/// The key that `daymark login` saved, or an empty string.
[[nodiscard]] std::string saved_key();

/// The paths of the parties' keys in the default installation, and the saved key.
[[nodiscard]] std::vector<std::string> home_keys();

/// The names, separated by commas.
[[nodiscard]] std::string gpu_names(const std::vector<installation::ContextChip>& gpus);

/// The one GPU of `home` that has this name, serial number or chip ID prefix. Errors:
/// errc::usage_wrong, listing the GPUs to choose from.
[[nodiscard]] Outcome<installation::ContextChip> home_chip(const installation::Context& home,
                                                           const std::string& text,
                                                           Language language);

inline constexpr const char* chip_help = "name, HOST/NAME, serial number or chip ID prefix";

/// Translates the name of a local GPU into one that the authority knows, usually its chip ID. Any
/// other text is returned unchanged.
/// Errors: errc::usage_wrong if several local GPUs match.
[[nodiscard]] Outcome<std::string> qualified_chip(const std::string& text);

/// Finds a GPU by name, "HOST/NAME", serial number or chip ID prefix, first in the default
/// installation and then at the authority. A full chip ID is accepted without either. Errors:
/// errc::usage_wrong, listing the GPUs to choose from; those of the client.
[[nodiscard]] Outcome<ChipId> resolve_chip(const std::string& text,
                                           const AuthorityAccess& access = {});
/// The same with a client that is already connected.
[[nodiscard]] Outcome<ChipId> resolve_chip(const std::string& text,
                                           const authority::AuthorityClient& server);

/// Like resolve_chip(), but returns hexadecimal digits.
[[nodiscard]] Outcome<std::string> chip_id_of(const std::string& text,
                                              const AuthorityAccess& access = {});

/// True if this GPU of the default installation is missing from the machine.
[[nodiscard]] bool is_absent(const installation::ContextChip& chip);

/// Like is_absent(), given the governor's socket. It is false for a GPU of another installation.
[[nodiscard]] bool is_absent_at(const std::string& socket);

/// Reads the context file that `daymark up` writes to the default installation. It is empty if
/// `daymark up` never ran there. Errors: those of read_text and parse_context.
[[nodiscard]] Outcome<std::optional<installation::Context>> home_context();

}  // namespace daymark::cli
