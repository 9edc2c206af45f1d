// Drafts licence batches: one leaf per chip in custody, a licence or a denial (PROTOCOL §3, §4).
// The draft binds nobody: signers look at every leaf and sign where their keys are.
#pragma once

#include <string_view>

#include "daymark/authority/gpus/chip_index.h"
#include "daymark/authority/licences/leaf_desk.h"
#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/base/random.h"

namespace daymark::authority {

struct BatchDraft {
  std::vector<Byte> order_file;  ///< unsigned
  order::BatchContent content;   ///< root and number of the leaves, which the archive holds
};

/// Where chips, batches and their leaves are kept; `chips` knows the requests that leaves answer.
struct BatchStores {
  Records& records;
  LeafArchive& archive;
  const ChipIndex& chips;
  RenewalDesk* renewals = nullptr;  ///< whose index `chips` is, where other replicas take requests
};

/// One thread at a time. Others may submit orders meanwhile, if the stores are thread-safe.
/// References outlive the desk.
class BatchDesk {
 public:
  BatchDesk(const BatchStores& stores, OrderDesk& orders, Clock& clock, Random& random)
      : records_(stores.records),
        archive_(stores.archive),
        leaves_(stores.records, stores.archive),
        orders_(orders),
        chips_(stores.chips),
        renewals_(stores.renewals),
        clock_(clock),
        random_(random) {}

  /// Drafts from terms in JSON (docs/reference/http-api.md); the archive keeps the leaves until the
  /// order comes, or until its time to be signed is over. Memory does not grow with the number of
  /// chips. A chip without a renewal request, and a released one, gets a denial that says so and
  /// cites no finding; every other denial cites one that is on record. The denials of logged cases
  /// (denial_cases.h) are added to those of the terms. Errors: those of
  /// parse_terms, check_terms and cited_finding, errc::store_*, errc::file_*.
  [[nodiscard]] Outcome<BatchDraft> draft(std::string_view terms_json);

 private:
  struct Drafting;

  [[nodiscard]] Outcome<void> add_case_denials(BatchTerms& terms, std::uint64_t last_batch);
  [[nodiscard]] Outcome<order::BatchContent> write_leaves(Drafting& drafting);
  [[nodiscard]] Outcome<void> write_leaf(const HeldChip& held, Drafting& drafting);
  [[nodiscard]] static Outcome<void> license(const ChipRecord& chip, Drafting& drafting);
  [[nodiscard]] static Outcome<void> pass_over(const ChipRecord& chip, Drafting& drafting);
  [[nodiscard]] NewestRequest newest_request(std::uint64_t slot) const;
  [[nodiscard]] Outcome<void> answer(const ChipRecord& chip, Drafting& drafting);
  [[nodiscard]] Outcome<std::uint64_t> last_licence(const ChipRecord& chip, Drafting& drafting);

  Records& records_;
  LeafArchive& archive_;
  LeafDesk leaves_;
  OrderDesk& orders_;
  const ChipIndex& chips_;
  RenewalDesk* renewals_;
  Clock& clock_;
  Random& random_;
  /// When each new denial was first drafted since the batch with the number `offered_after_`.
  std::map<Digest, UnixMillis> offered_;
  std::uint64_t offered_after_ = 0;
};

}  // namespace daymark::authority
