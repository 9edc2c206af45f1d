// Verifies a release log for a third party.
#pragma once

#include <string>
#include <vector>

#include "daymark/sealing/release_log.h"

namespace daymark::sealing {

/// Files that the verifier obtained separately. Both are optional.
struct AuditFiles {
  std::string sealed;               ///< The log must be about this sealed file.
  std::vector<std::string> grants;  ///< The log must contain the release of each of these.
};

/// Verifies the log's signatures, compares it with `files` and evaluates every request again. The
/// result points into `content`. Errors: errc::sealing_other, errc::releases_missing, those of
/// read_log, verify_grant and judge_log.
[[nodiscard]] Outcome<ReleaseLog> audit_log(ByteView content, const AuditFiles& files,
                                            const ZoneOf& zones);

}  // namespace daymark::sealing
