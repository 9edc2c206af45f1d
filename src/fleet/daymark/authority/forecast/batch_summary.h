// Summarises what a batch says about each GPU, in a form that grows only with the number of
// exceptions, and caches the summaries of the batches that decide what GPUs may do from now on.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <variant>
#include <vector>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/storage/records.h"
#include "daymark/base/mutex.h"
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

struct LoggedBatch {
  UnixMillis logged_at;
  std::shared_ptr<const BatchSummary> summary;
  BatchPlace place;
};

struct RecentBatches {
  std::vector<LoggedBatch> oldest_first;
  bool has_earlier = false;  ///< The log has batches before these.
  bool is_complete = true;   ///< False if an earlier batch matters, but was pruned or not read yet.
};

/// Reads each batch once. Calls take turns. The references must outlive the object.
class BatchSummaries {
 public:
  /// A batch that an earlier release or another authority drafted has no stored summary, so its
  /// leaves are read. A call starts on no further such batch once it has read `leaves_per_call`
  /// leaves, so that a signer never waits long. The next call continues.
  BatchSummaries(Records& records, LeafArchive& archive, std::uint64_t leaves_per_call = 200'000)
      : records_(records), archive_(archive), leaves_per_call_(leaves_per_call) {}

  /// The batches that decide what GPUs may do from now on under these rules. Errors: those of the
  /// records and the archive.
  [[nodiscard]] Outcome<RecentBatches> recent(const entitlement::Rules& rules);

  /// The renewal request that the slot's leaf answers, or nothing if the archive can't tell.
  /// Errors: as above.
  [[nodiscard]] Outcome<std::optional<Digest>> answered_request(const BatchPlace& batch,
                                                                std::uint64_t slot) const;

  /// Reads a batch that need not be logged. Errors: errc::authority_batch_unknown; as above.
  [[nodiscard]] Outcome<BatchSummary> read(const Digest& root) const;

 private:
  /// What one call of `recent` has read so far.
  struct Reading {
    std::uint64_t leaves = 0;
    SummariesByRoot stored;
  };

  [[nodiscard]] Outcome<BatchSummary> read_leaves(const Digest& root) const;
  /// Loads the stored summaries of the first few batches that are not known yet.
  [[nodiscard]] Outcome<SummariesByRoot> read_ahead(std::span<const IssuedBatch> batches)
      DAYMARK_REQUIRES(mutex_);
  /// Returns the first of `batches`.
  [[nodiscard]] Outcome<std::optional<LoggedBatch>> find(std::span<const IssuedBatch> batches,
                                                         Reading& reading) DAYMARK_REQUIRES(mutex_);

  Mutex mutex_;
  Records& records_;
  LeafArchive& archive_;
  std::uint64_t leaves_per_call_;
  /// Keyed by the batch's number.
  std::map<std::uint64_t, LoggedBatch> known_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority::forecast
