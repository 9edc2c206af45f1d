// daymark up handover: a party's keys go from an installation's folder to their owner.
#pragma once

#include "common/session.h"

#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::cli {

void add_handover(CLI::App& up, Session& session);

/// Deletes the keys that the charter in force names no more; says which.
/// Errors: errc::file_not_written, those of the client.
[[nodiscard]] Outcome<void> delete_handed_over(const installation::Directory& folder,
                                               const installation::Context& context,
                                               UnixMillis now);

}  // namespace daymark::cli
