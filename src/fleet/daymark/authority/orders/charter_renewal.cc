#include "daymark/authority/orders/charter_renewal.h"

#include <algorithm>

#include "daymark/authority/health/expiries.h"
#include "daymark/authority/orders/proposal_store.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/draft.h"

namespace daymark::authority {

namespace {

bool moves_end_date(const ListedProposal& listed, const order::Charter& charter) {
  const auto parsed = parse_file(listed.order_file);
  if (!parsed || (*parsed)->order.kind != order::OrderKind::amend || !listed.overtaken.empty())
    return false;
  const Result<order::Charter> next = order::parse_charter((*parsed)->file.content);
  return next && next->silence.sunset > charter.silence.sunset;
}

Outcome<order::OrderFile> draft_renewal(Authority& authority, const order::Charter& charter,
                                        Random& random) {
  DAYMARK_TRY(const std::vector<Byte> next, renewed_charter(charter, random));
  const UnixMillis now = authority.clock().now();
  // Of two orders from one second, either may count as the later one.
  const UnixMillis earliest =
      std::clamp(authority.orders().latest_issued() + seconds(1), now, now + hours(23));
  const UnixMillis issued{earliest.value / 1000 * 1000};
  order::DraftRequest draft{.kind = order::OrderKind::amend,
                            .times = {issued, {}, {}, {}},
                            .content = next,
                            .fleet_head = {}};
  draft.times.expires = issued + days(7);
  DAYMARK_TRY(draft.fleet_head, authority.records().head({}));
  return about(order::draft_order(draft, charter, random), "renewal");
}

}  // namespace

Outcome<std::vector<Byte>> renewed_charter(const order::Charter& charter, Random& random) {
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(charter));
  spec.silence.sunset = charter.silence.sunset + charter_term;
  return order::charter_new(spec, random);
}

Outcome<bool> propose_renewal(Authority& authority, Random& random) {
  const UnixMillis now = authority.clock().now();
  const CharterChain& charters = authority.orders().charters();
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(charters.in_force(now).encoded), "charter"));
  const Millis left = charter.silence.sunset - now;
  if (left > charter_renewal_lead || left.value <= 0 || charters.waiting(now) != nullptr)
    return false;
  const auto lock = authority.lock();
  ProposalStore proposals(authority.records(), authority.orders(), authority.clock());
  Caller itself;
  itself.grant = "authority";
  DAYMARK_TRY(const ProposalList open, proposals.list(itself));
  const auto renews = [&](const ListedProposal& one) { return moves_end_date(one, charter); };
  if (std::ranges::any_of(open.proposals, renews)) return false;
  DAYMARK_TRY(const order::OrderFile file, draft_renewal(authority, charter, random));
  DAYMARK_CHECK(proposals.take(order::print_order_file(file), itself));
  return true;
}

}  // namespace daymark::authority
