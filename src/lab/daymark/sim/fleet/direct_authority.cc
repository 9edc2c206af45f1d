#include "daymark/sim/fleet/direct_authority.h"

#include <utility>

#include "daymark/authority/protocol/errors.h"

namespace daymark::sim {

DirectAuthority::DirectAuthority(FleetParties& parties, AuthorityStorage& storage, Clock& clock)
    : parties_(parties),
      records_(*storage.renewals.records),
      publisher_(std::move(storage.log), {parties.witness_client(), {}, &clock}, records_),
      orders_(records_, storage.archive, publisher_, clock, parties.encoded_charter()) {}

Outcome<std::unique_ptr<DirectAuthority>> DirectAuthority::open(FleetParties& parties,
                                                                AuthorityStorage storage,
                                                                Clock& clock, Random& random) {
  std::unique_ptr<DirectAuthority> out(new DirectAuthority(parties, storage, clock));
  DAYMARK_CHECK(out->orders_.load());
  DAYMARK_TRY(out->renewals_, authority::RenewalDesk::open(std::move(storage.renewals)));
  const authority::BatchStores stores{out->records_, storage.archive, out->renewals_->chips(),
                                      out->renewals_.get()};
  out->batches_ = std::make_unique<authority::BatchDesk>(stores, out->orders_, clock, random);
  return out;
}

Outcome<authority::Acceptance> DirectAuthority::submit(const order::OrderFile& file) {
  return orders_.submit(order::print_order_file(file));
}

Outcome<authority::BatchDraft> DirectAuthority::draft_batch(std::string_view terms) {
  return batches_->draft(terms);
}

Outcome<authority::Acceptance> DirectAuthority::submit_batch(const authority::BatchDraft& draft) {
  DAYMARK_TRY(order::OrderFile file, about(order::parse_order_file(draft.order_file), "batch"));
  DAYMARK_CHECK(parties_.sign(file, "authority"));
  return submit(file);
}

Outcome<governor::OrderParts> DirectAuthority::order(const Digest& hash) {
  DAYMARK_TRY(const auto stored, records_.order(hash));
  if (!stored) return refuse(errc::authority_not_found, "order");
  DAYMARK_TRY(authority::HandedOrder handed, orders_.handed(*stored));
  return to_order_parts(std::move(handed));
}

governor::OrderParts to_order_parts(authority::HandedOrder order) {
  return {std::move(order.envelope), std::move(order.proof), order.salt, std::move(order.content)};
}

}  // namespace daymark::sim
