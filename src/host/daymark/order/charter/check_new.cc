#include "daymark/order/charter/check_new.h"

#include <algorithm>

#include "daymark/order/charter/check_internal.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/errors.h"

namespace daymark::order {

namespace {

tlog::MemberSet owner_as_member(const Charter& charter) {
  return internal::one_member(static_cast<std::size_t>(charter.owner() - charter.parties.data()));
}

/// A GPU accepts an amendment only if the owner has signed it, the signers meet the quorum, and
/// none of them meets it alone. Other charters than trials are refused for this by check_charter.
void check_trial_amendable(const Charter& charter, internal::Findings& out) {
  if (!charter.trial) return;
  const Result<tlog::Policy> quorum = quorum_of(charter, OrderKind::amend);
  tlog::MemberSet usable = 0;
  for (std::size_t i = 0; quorum && i < charter.party_count; ++i) {
    if (!quorum->met_by(internal::one_member(i))) usable |= internal::one_member(i);
  }
  if ((usable & owner_as_member(charter)) != 0 && quorum->met_by(usable)) return;
  out.push_back(
      {errc::charter_quorum_unreachable,
       internal::kind_detail(OrderKind::amend,
                             "it must need the owner and another party, also in a trial")});
}

void check_owner_signs(const Charter& charter, OrderKind kind, internal::Findings& out) {
  const std::vector<tlog::MemberSet> sets = minimal_signers(charter, kind);
  const auto without = std::ranges::find_if(
      sets, [&](tlog::MemberSet set) { return (set & owner_as_member(charter)) == 0; });
  if (without == sets.end()) return;
  out.push_back(
      {errc::charter_without_owner,
       internal::kind_detail(kind, *without == 0 ? "none" : names_of(charter, *without))});
}

constexpr std::array kinds_that_need_owner{OrderKind::policy, OrderKind::firmware};

}  // namespace

std::vector<CharterFinding> check_new_charter(const Charter& charter) {
  internal::Findings out;
  for (const OrderKind kind : kinds_that_need_owner)
    check_owner_signs(charter, kind, out);
  check_trial_amendable(charter, out);
  return out;
}

std::vector<CharterFinding> new_charter_faults(const Charter& next, const Charter* current) {
  internal::Findings out;
  for (const OrderKind kind : kinds_that_need_owner) {
    const auto number = static_cast<std::size_t>(kind);
    const bool is_kept = current != nullptr && !current->trial &&
                         current->quorums.at(number) == next.quorums.at(number);
    if (!next.trial && !is_kept) check_owner_signs(next, kind, out);
  }
  check_trial_amendable(next, out);
  return out;
}

}  // namespace daymark::order
