// Reads the JSON files in an installation directory.
#pragma once

#include <optional>

#include "daymark/base/failure.h"
#include "daymark/base/json.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

inline constexpr std::size_t state_file_size_max = std::size_t{1} << 20U;

/// Errors: those of read_text, errc::json_malformed with the field that is wrong.
[[nodiscard]] Outcome<Settings> read_settings(const Directory& directory);

/// Returns nothing if the installation has never been started. Errors: as for read_settings.
[[nodiscard]] Outcome<std::optional<Context>> read_context(const Directory& directory);

/// Used by the parsers of both files.
[[nodiscard]] inline Outcome<std::string> required_text(const JsonNode& object,
                                                        std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  return field.text();
}

}  // namespace daymark::installation
