// Loads a release policy, and the country borders that its zone needs, from disk.
#pragma once

#include <string>

#include "daymark/sealing/release_log.h"

namespace daymark::sealing {

/// Resolves zones with the borders in this file. It reads the file only for a policy whose zone
/// must be proven by round trips.
[[nodiscard]] ZoneOf zones_from(std::string borders_file);

/// Returns the text of a policy after checking that it parses and that its zone exists.
/// Errors: those of read_text, parse_policy and `zones`.
[[nodiscard]] Outcome<std::string> read_policy_file(const std::string& file, const ZoneOf& zones);

}  // namespace daymark::sealing
