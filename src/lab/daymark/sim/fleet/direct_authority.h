// An authority whose components are called directly, without HTTP. The fleet twin and the renewal
// benchmarks use it. FleetAuthority runs the complete server instead.
#pragma once

#include <memory>
#include <string_view>

#include "daymark/authority/licences/batch_desk.h"
#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/sim/fleet/fleet_parties.h"

namespace daymark::sim {

/// Where the authority keeps its data: in memory, in a directory or in PostgreSQL. The archive and
/// `renewals.records` must outlive the authority.
struct AuthorityStorage {
  authority::LeafArchive& archive;
  tlog::LogStore log;
  authority::RenewalDesk::Parts renewals;
};

/// Not thread-safe. Errors: those of the components.
class DirectAuthority {
 public:
  /// `parties`, `clock` and `random` must outlive the result.
  [[nodiscard]] static Outcome<std::unique_ptr<DirectAuthority>> open(FleetParties& parties,
                                                                      AuthorityStorage storage,
                                                                      Clock& clock, Random& random);

  [[nodiscard]] authority::Publisher& publisher() { return publisher_; }

  [[nodiscard]] authority::OrderDesk& orders() { return orders_; }

  [[nodiscard]] authority::RenewalDesk& renewals() { return *renewals_; }

  [[nodiscard]] Outcome<authority::Acceptance> submit(const order::OrderFile& file);

  /// Drafts a batch with a leaf for every chip. `terms` is JSON, as for `order batch`.
  [[nodiscard]] Outcome<authority::BatchDraft> draft_batch(std::string_view terms);
  /// Signs a drafted batch with the authority's key and submits it.
  [[nodiscard]] Outcome<authority::Acceptance> submit_batch(const authority::BatchDraft& draft);

  /// Returns an order with its log proof, in the form in which a chip receives it. Errors: also
  /// errc::authority_not_found.
  [[nodiscard]] Outcome<governor::OrderParts> order(const Digest& hash);

 private:
  DirectAuthority(FleetParties& parties, AuthorityStorage& storage, Clock& clock);

  const FleetParties& parties_;
  authority::Records& records_;
  authority::Publisher publisher_;
  authority::OrderDesk orders_;
  std::unique_ptr<authority::RenewalDesk> renewals_;
  std::unique_ptr<authority::BatchDesk> batches_;
};

[[nodiscard]] governor::OrderParts to_order_parts(authority::HandedOrder order);

}  // namespace daymark::sim
