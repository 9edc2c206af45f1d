// Signs an order with the keys at hand, and submits it or leaves it with the authority as a
// proposal that the other parties can sign.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/client/amendment.h"
#include "daymark/authority/client/drafting.h"
#include "daymark/authority/client/inbox_item.h"
#include "daymark/authority/protocol/proposal.h"
#include "daymark/order/timing.h"

namespace daymark::client {

/// How long the parties have to sign a proposal, unless the request sets `expires`.
inline constexpr Millis proposal_lifetime = days(7);
/// The same for a suspension, whose start is delayed by this time.
inline constexpr Millis suspension_proposal_lifetime = days(1);

struct ProposalResult {
  Digest id{};  ///< The order's hash.
  order::OrderKind kind = order::OrderKind::amend;
  bool submitted = false;  ///< True if the quorum was met and the authority accepted the order.
  bool logged = false;     ///< False for a proposal, and for a resume while the log is down.
  std::vector<std::string> signed_by;  ///< The names of the parties that have signed.
  /// The parties that can still complete the quorum, such as "maker or owner + regulator". It is
  /// empty if the order was submitted, or if too many parties have declined.
  std::string needed;
  /// When the order takes effect. For a proposal, this assumes that the quorum is met now.
  order::Timing timing;
};

/// Returns `server` if its credential is an operator's or a signer's, and otherwise a client that
/// has logged in with `key` for authority::key_login_lifetime. Errors: those of the key.
[[nodiscard]] Outcome<authority::AuthorityClient> log_in(const authority::AuthorityClient& server,
                                                         const order::Charter& charter,
                                                         crypto::Signer& key, UnixMillis now);

/// The parties that hold these keys. Keys that the charter does not name count for nobody.
[[nodiscard]] tlog::MemberSet parties_of(const Signing& signing);

/// True if the parties that hold these keys meet the quorum for this kind of order.
[[nodiscard]] bool is_quorum(const Signing& signing, order::OrderKind kind);

/// Checks and reviews the order, and adds a signature for each party that has a key in `signing`
/// and has not signed yet. Keys that the charter does not name are ignored, and there need not be
/// any. Returns all parties that have signed. Errors: those of order::check_order, the review and
/// the keys.
[[nodiscard]] Outcome<tlog::MemberSet> sign_with_keys(order::OrderFile& file,
                                                      const Signing& signing,
                                                      OrderSource source = OrderSource::elsewhere);

/// Calls sign_with_keys, and then submits the order if its quorum is met, or else posts it as a
/// proposal. Repeating the call is safe. Errors: also those of the client.
[[nodiscard]] Outcome<ProposalResult> sign_and_propose(const authority::AuthorityClient& server,
                                                       order::OrderFile file,
                                                       const Signing& signing,
                                                       OrderSource source = OrderSource::elsewhere);

/// Drafts an order. If the keys are not a quorum, it gets the lifetime of a proposal, and a
/// suspension gets a fixed start. Errors: those of draft_order.
[[nodiscard]] Outcome<order::OrderFile> draft_proposal(const authority::AuthorityClient& server,
                                                       OrderRequest request,
                                                       const Signing& signing);

/// Returns an open proposal that has the same effect as `draft` and starts at the same time, if
/// there is one. Errors: those of the client.
[[nodiscard]] Outcome<std::optional<order::OrderFile>> find_equal_proposal(
    const authority::AuthorityClient& server, const order::OrderFile& draft,
    const Signing& signing);

/// Calls draft_proposal and then sign_and_propose. If an equal proposal is open, it signs that one
/// instead, so that repeating the call collects signatures on one order.
[[nodiscard]] Outcome<ProposalResult> draft_and_propose(const authority::AuthorityClient& server,
                                                        OrderRequest request,
                                                        const Signing& signing);

/// The proposals that can still reach their quorum under this charter, oldest first, with verified
/// signatures. An authority of an earlier release has none. Errors: those of the client.
[[nodiscard]] Outcome<std::vector<order::OrderFile>> open_proposals(
    const authority::AuthorityClient& server, const order::Charter& charter);

/// The unverified answer of GET /proposals. Errors: those of the client.
[[nodiscard]] Outcome<authority::ProposalList> fetch_proposals(
    const authority::AuthorityClient& server);

}  // namespace daymark::client
