// Notices certificates that the program could verify, but that the module's reduced libcrypto
// cannot (libcrypto.sh). They must not be mistaken for forgeries.
#pragma once

#include <string>

namespace daymark::console {

/// Returns the algorithm and subject of such a certificate if one was parsed since the last call,
/// and otherwise an empty string.
[[nodiscard]] std::string take_missing_algorithm();

}  // namespace daymark::console
