// The leaves of a batch for whoever drafts or signs it.
#pragma once

#include "common/session.h"

#include "daymark/order/leaf.h"

namespace daymark::cli {

/// Leaves as they pass by: one line each, or the items of one JSON array.
class LeafPrinter {
 public:
  /// `file`: of the batch's order.
  LeafPrinter(const std::string& file, const Session& session);

  [[nodiscard]] Outcome<void> print(const order::Leaf& leaf);

  /// Ends the list; `last_line` is for people.
  void finish(const std::string& last_line) const;

 private:
  const Session& session_;
  std::uint64_t count_ = 0;
};

}  // namespace daymark::cli
