// The daily usage summaries that hosts have sent (docs/spec/statements.md). The errors of all
// functions include those of Records.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "daymark/authority/storage/records.h"
#include "daymark/usage/billing/ledger_head.h"
#include "daymark/usage/billing/upload.h"

namespace daymark::authority::metering {

/// The owner's signed setting (billing/collection.h), or nothing if there is none.
[[nodiscard]] Outcome<std::vector<Byte>> stored_collection(Records& records);

/// Checks the summaries of one group of statements. Not thread-safe.
class SummaryIntake {
 public:
  struct Accepted {
    std::array<Document, 2> documents;  ///< The caller must store both in one transaction.
    bool lacks_previous = false;        ///< The day before is missing here, or is not complete.
  };

  SummaryIntake(Records& records, UnixMillis now) : records_(records), now_(now) {}

  /// A day can only grow, so no time that has been billed to one job is ever billed to another.
  /// Errors: errc::authority_document_old if it contradicts or precedes what is stored,
  /// errc::ledger_interval for an impossible date, and those of billing::verify_upload.
  [[nodiscard]] Outcome<Accepted> take(const ChipRecord& gpu, ByteView encoded);

 private:
  [[nodiscard]] Outcome<void> check_date(const billing::SummaryHead& head);
  [[nodiscard]] Outcome<bool> has_previous(const billing::SummaryHead& head);
  [[nodiscard]] Outcome<std::vector<Byte>> stored(DocumentKind kind, const ChipId& gpu,
                                                  billing::Day day);

  Records& records_;
  UnixMillis now_;
  std::map<std::tuple<DocumentKind, ChipId, billing::Day>, std::vector<Byte>> accepted_;
};

/// The summaries of a GPU that a statement needs, as billing::coverage_of takes them.
struct StoredDays {
  std::vector<billing::HashedHead> heads;
  std::vector<Document> documents;
};

/// The GPU's summaries from the day `first` to the day `last`.
[[nodiscard]] Outcome<std::vector<Document>> stored_summaries(Records& records, const ChipId& gpu,
                                                              billing::Day first,
                                                              billing::Day last);

/// `kind` is DocumentKind::usage_summary, or usage_head if only the heads are wanted. Errors: also
/// errc::cbor_* for a damaged document.
[[nodiscard]] Outcome<StoredDays> stored_days(Records& records, DocumentKind kind,
                                              const billing::Member& gpu,
                                              const usage::TimeRange& range);

}  // namespace daymark::authority::metering
