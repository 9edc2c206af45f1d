#include "daymark/authority/client/findings.h"

#include <string>

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"

namespace daymark::client {

Outcome<LoggedFinding> fetch_finding(const authority::AuthorityClient& server, const Digest& hash,
                                     const order::Charter& charter) {
  const std::string name = to_hex(hash);
  DAYMARK_TRY(const authority::FindingParts parts, server.finding(hash));
  LoggedFinding out;
  DAYMARK_TRY(out.file, about(order::parse_finding_file(parts.file), name));
  DAYMARK_TRY(out.finding, about(order::read_finding(out.file), name));
  if (out.finding.hash != hash) return refuse(errc::authority_finding_unknown, name);
  Result<UnixMillis> logged_at = order::prove_finding(out.file, parts.proof, charter);
  // PROTOCOL §14.4: a finding outlives the charter under which it was logged.
  if (!logged_at && charter.edition >= order::Edition::third) {
    DAYMARK_TRY(const auto earlier, earlier_charters(server, charter));
    for (auto encoded = earlier.rbegin(); !logged_at && encoded != earlier.rend(); ++encoded) {
      DAYMARK_TRY(const order::Charter former, about(order::parse_charter(*encoded), "charter"));
      if (const auto proven = order::prove_finding(out.file, parts.proof, former))
        logged_at = proven;
    }
  }
  DAYMARK_TRY(out.logged_at, about(logged_at, name));
  return out;
}

}  // namespace daymark::client
