#include "daymark/authority/client/findings.h"

#include <string>

#include "daymark/authority/errors.h"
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
  DAYMARK_TRY(out.logged_at, about(order::prove_finding(out.file, parts.proof, charter), name));
  return out;
}

}  // namespace daymark::client
