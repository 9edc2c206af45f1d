// Writes the directory with which a party reaches the authority from its own machine.
#pragma once

#include "daymark/base/failure.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// Fills `out` with the authority's URL and its TLS pin or CA, the fleet's first charter, and the
/// signing rules if there are any. It contains no secret, because a party logs in with its key. It
/// can be copied to another machine and used there as DAYMARK_HOME. Errors: those of
/// check_party_access, read_file and write_file.
[[nodiscard]] Outcome<void> write_party_access(const Directory& installation,
                                               const Context& context, const Directory& out);

/// Errors: errc::installation_other if `out` is an installation, whose files would be overwritten.
[[nodiscard]] Outcome<void> check_party_access(const Directory& out);

}  // namespace daymark::installation
