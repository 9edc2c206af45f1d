// Fetches a finding from an authority without trusting the authority.
#pragma once

#include "daymark/authority/client/client.h"
#include "daymark/order/finding.h"

namespace daymark::client {

struct LoggedFinding {
  order::FindingFile file;
  order::Finding finding;
  UnixMillis logged_at;
};

/// Verifies the finding's hash, its signatures and its inclusion in the log. Under the third
/// edition an earlier charter may prove it. Errors:
/// errc::authority_finding_unknown if the authority returns another finding; those of
/// order::prove_finding and of the client.
[[nodiscard]] Outcome<LoggedFinding> fetch_finding(const authority::AuthorityClient& server,
                                                   const Digest& hash,
                                                   const order::Charter& charter);

}  // namespace daymark::client
