// Prints the leaves of a licence batch.
#pragma once

#include "common/session.h"

#include "daymark/order/leaf.h"

namespace daymark::cli {

/// Prints leaves as they arrive: one line each, or as the items of one JSON array.
class LeafPrinter {
 public:
  /// `file` is the batch's order file.
  LeafPrinter(const std::string& file, const Session& session);

  [[nodiscard]] Outcome<void> print(const order::Leaf& leaf);

  /// Ends the list. `last_line` is printed only in text output.
  void finish(const std::string& last_line) const;

 private:
  const Session& session_;
  std::uint64_t count_ = 0;
};

}  // namespace daymark::cli
