#include "daymark/authority/client/charter_proposal.h"

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/time.h"
#include "daymark/order/charter/check.h"

namespace daymark::client {

Outcome<ProposalResult> propose_charter(const authority::AuthorityClient& server, ByteView next,
                                        const Signing& signing) {
  DAYMARK_TRY(const auto pending, fetch_amendment(server, signing.charter));
  if (pending && !equal(pending->charter, next)) {
    return refuse(errc::authority_amendment_waits, "amendment",
                  "run this command again after " + to_rfc3339(pending->binds_at));
  }
  if (pending) {
    ProposalResult out;
    out.id = pending->order;
    out.submitted = true;
    out.logged = true;
    out.timing.starts = pending->binds_at;
    return out;
  }
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(next), "new charter"));
  if (const auto findings = order::check_charter(parsed); !findings.empty()) {
    return refuse(errc::usage_wrong, "new charter", order::print_finding(findings.front()));
  }
  OrderRequest request;
  request.kind = order::OrderKind::amend;
  request.new_charter.assign(next.begin(), next.end());
  return draft_and_propose(server, std::move(request), signing);
}

}  // namespace daymark::client
