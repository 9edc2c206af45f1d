#include "daymark/sealing/log_audit.h"

#include <algorithm>

#include "daymark/base/file.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::sealing {

Outcome<ReleaseLog> audit_log(ByteView content, const AuditFiles& files, const ZoneOf& zones) {
  DAYMARK_TRY(ReleaseLog log, read_log(content));
  if (!files.sealed.empty()) {
    DAYMARK_TRY(const SealedFile sealed, open_sealed(files.sealed));
    if (sealed.found.id != log.sealed.id) return refuse(errc::sealing_other, files.sealed);
  }
  for (const std::string& file : files.grants) {
    DAYMARK_TRY(const std::vector<Byte> encoded, read_file(file, grant_size_max));
    DAYMARK_TRY(const Grant grant, about(parse_grant(encoded), file));
    DAYMARK_CHECK(verify_grant(grant, log.sealed));
    const auto entry =
        std::ranges::find(log.entries, crypto::sha256(grant.record), &LogEntry::digest);
    if (entry == log.entries.end()) return refuse(errc::releases_missing, file);
  }
  DAYMARK_CHECK(judge_log(log, zones));
  return log;
}

}  // namespace daymark::sealing
