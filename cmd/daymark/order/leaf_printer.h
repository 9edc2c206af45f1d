// Prints the leaves of a licence batch.
#pragma once

#include "common/session.h"

#include "daymark/authority/client/geofence_review.h"
#include "daymark/order/leaf.h"

namespace daymark::cli {

/// Prints leaves as they arrive: one line each, or as the items of one JSON array.
class LeafPrinter {
 public:
  /// `file` is the batch's order file. The references must outlive the printer.
  LeafPrinter(const std::string& file, const authority::AuthorityClient& server,
              const order::Charter& charter, const Session& session);

  [[nodiscard]] Outcome<void> print(const order::Leaf& leaf);

  /// Ends the list. Text output ends with the geofences and `last_line`.
  void finish(const std::string& last_line) const;

 private:
  const Session& session_;
  client::GeofenceReview geofences_;
  std::uint64_t count_ = 0;
};

}  // namespace daymark::cli
