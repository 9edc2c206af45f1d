// What one batch says about each GPU, in a form that grows only with the number of exceptions.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <variant>

#include "daymark/authority/storage/records.h"
#include "daymark/entitlement/history.h"
#include "daymark/order/leaf.h"

namespace daymark::authority::forecast {

/// A batch says nothing about a GPU that it leaves out, or denies without a finding.
using LeafContent = std::variant<std::monostate, entitlement::Licence, entitlement::Denial>;

/// Each entry holds from its slot up to the slot of the next one. The first has slot 0.
using BatchSummary = std::map<std::uint64_t, LeafContent>;

[[nodiscard]] const LeafContent& content_at(const BatchSummary& batch, std::uint64_t slot);

/// Takes the leaves of a batch in the order of their slots.
class BatchSummaryBuilder {
 public:
  /// No leaf matters to a released GPU, so it is given the content of the slot before it.
  void add(std::uint64_t slot, const order::Leaf& leaf);

  [[nodiscard]] BatchSummary finish() &&;

 private:
  void start_run(std::uint64_t slot, const LeafContent& content);

  BatchSummary runs_{{0, {}}};
  std::uint64_t next_slot_ = 0;
};

using SummariesByRoot = std::map<Digest, std::optional<BatchSummary>>;

// The records keep a summary as long as the archive keeps the leaves, from which it can be built
// again. Errors: errc::store_*.

[[nodiscard]] Outcome<void> store_summary(Records& records, const Digest& root,
                                          const BatchSummary& summary);
/// Returns nothing if the summary is missing or unreadable.
[[nodiscard]] Outcome<std::optional<BatchSummary>> load_summary(Records& records,
                                                                const Digest& root);
/// Does the same for several roots in one query. The result has an entry for each root.
[[nodiscard]] Outcome<SummariesByRoot> load_summaries(Records& records,
                                                      const std::set<Digest>& roots);
[[nodiscard]] Outcome<void> remove_summary(Records& records, const Digest& root);

}  // namespace daymark::authority::forecast
