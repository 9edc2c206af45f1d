// Keeps orders that are still collecting signatures, and the parties' declines.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "daymark/authority/access/door.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/protocol/proposal.h"

namespace daymark::authority {

/// All state is in the records, and every signature is verified before it is stored. Not
/// thread-safe. The referenced objects must outlive it.
class ProposalStore {
 public:
  ProposalStore(Records& records, OrderDesk& orders, Clock& clock)
      : records_(records), orders_(orders), clock_(clock) {}

  /// Stores a new proposal or adds signatures to a stored one, and submits the order when its
  /// quorum is met. Returns a list with only this order and all of its signatures. Repeating the
  /// call is safe. Errors: errc::authority_proposals_full, errc::authority_role_denied,
  /// errc::order_kind_forbidden for an enrolment; those of order::check_order and
  /// OrderDesk::submit.
  [[nodiscard]] Outcome<ProposalList> take(ByteView order_file, const Caller& caller);

  /// The proposals that the caller may read, oldest first. Those that have expired or have been
  /// submitted are removed.
  [[nodiscard]] Outcome<ProposalList> list(const Caller& caller);

  /// Stores a signed decline. `other_items` are the IDs of the waiting admissions and of the
  /// licence draft. Declines of items that no longer exist are removed. Errors:
  /// errc::authority_not_found; those of open_decline.
  [[nodiscard]] Outcome<Decline> decline(ByteView message, std::vector<Digest> other_items);

 private:
  struct Stored {
    std::unique_ptr<ParsedFile> parsed;
    std::string credential;  ///< The ID of the credential that posted it first.
  };

  [[nodiscard]] Outcome<std::vector<Stored>> load();
  [[nodiscard]] Outcome<bool> is_over(const order::Order& order);
  [[nodiscard]] Outcome<void> put(const Stored& proposal);
  [[nodiscard]] Outcome<void> remove(const Digest& id);
  [[nodiscard]] Outcome<void> make_room(const std::vector<Stored>& all, const Caller& caller,
                                        const order::Charter& charter);
  [[nodiscard]] Outcome<std::string> overtaken(const ParsedFile& parsed,
                                               const order::Charter& charter);
  [[nodiscard]] Outcome<ProposalList> list_without_proposals();

  Records& records_;
  OrderDesk& orders_;
  Clock& clock_;
};

}  // namespace daymark::authority
