// Reads and writes order files.
#pragma once

#include <string>

#include "common/authority_access.h"
#include "common/session.h"

#include "daymark/authority/client/client.h"
#include "daymark/order/order_file.h"

namespace daymark::cli {

[[nodiscard]] Outcome<order::OrderFile> read_order(const std::string& path);

/// Writes a new draft. If `path` holds a signed order that the authority has not accepted, that
/// order is first copied to another file, and a warning says so. `server` is null if the authority
/// cannot be reached. Errors: those of write_file.
[[nodiscard]] Outcome<void> write_draft(const std::string& path, ByteView draft,
                                        const authority::AuthorityClient* server,
                                        const Session& session);

/// Has the authority draft licences with the JSON `terms`, writes the order to the file `out` and
/// prints its leaves.
[[nodiscard]] Outcome<Exit> draft_batch(const AuthorityAccess& access, const std::string& terms,
                                        const std::string& out, const Session& session);

}  // namespace daymark::cli
