// Tracks the handover of a party's role to a new key, and deletes the old keys afterwards.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// Errors: errc::installation_other if an earlier handover has not finished.
[[nodiscard]] Outcome<void> check_no_handover(const Directory& directory);

/// Records a submitted handover. `binds_at` is when it takes effect, in RFC 3339 format.
/// Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> record_handover(const Directory& directory, const std::string& party,
                                            const std::string& binds_at);

/// Returns the encoded charter that is in force.
using FetchCharter = std::function<Outcome<std::vector<Byte>>()>;

/// Deletes the party's old secret keys once a recorded handover has been in effect for an hour.
/// Does nothing before that. Errors: errc::installation_other if the charter still lists the old
/// key; errc::file_not_written; those of `fetch_charter`.
[[nodiscard]] Outcome<void> finish_handover(const Directory& directory,
                                            const FetchCharter& fetch_charter, UnixMillis now);

}  // namespace daymark::installation
