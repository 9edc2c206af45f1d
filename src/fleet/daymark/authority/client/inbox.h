// Everything that waits for the parties' signatures: proposals, GPU admissions and the licence
// draft. The authority is not trusted, so each item is derived from the bytes that would be signed.
#pragma once

#include <string_view>
#include <vector>

#include "daymark/authority/client/proposals.h"

namespace daymark::client {

struct Inbox {
  std::vector<InboxItem> items;
  UnixMillis amendment_at;  ///< When the authority says a pending amendment takes effect, or 0.
};

/// Errors: those of the client, also if an order file cannot be parsed.
[[nodiscard]] Outcome<Inbox> fetch_inbox(const authority::AuthorityClient& server,
                                         const Signing& signing);

/// Finds an item by its ID, or by at least four leading digits. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<const InboxItem*> find_item(const Inbox& inbox, std::string_view id);

/// Checks that signing with these keys would add something, or that they have signed already.
/// Errors: errc::usage_wrong with the reason.
[[nodiscard]] Outcome<void> check_signable(const InboxItem& item, const Signing& signing);

/// Signs the item and hands it back to the authority. The caller has reviewed the leaves of a
/// licence batch. Repeating the call is safe. Errors: those of check_signable, of the keys and of
/// the client.
[[nodiscard]] Outcome<ProposalResult> sign_item(const authority::AuthorityClient& server,
                                                const InboxItem& item, const Signing& signing);

/// Posts a signed decline for each party that has a key in `signing` and has not signed. Returns
/// those parties. Errors: errc::usage_wrong if there is none; those of the keys and of the client.
[[nodiscard]] Outcome<tlog::MemberSet> decline_item(const authority::AuthorityClient& server,
                                                    const InboxItem& item, const Signing& signing);

}  // namespace daymark::client
