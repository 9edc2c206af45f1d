// Sums by sender and destination, in bounded memory: where there is no more place the smaller half
// is added up and dropped, so that many small flows can't hide a large one.
#pragma once

#include <map>
#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

/// Not thread-safe.
class FlowTable {
 public:
  /// Holds `most` flows, at least two: some 300 bytes each.
  explicit FlowTable(std::size_t most = egress::flows_max) : most_(most) {}

  void add(const Flow& flow);

  /// All flows, the largest first.
  [[nodiscard]] std::vector<Flow> flows() const;

  /// What was dropped since the last call.
  [[nodiscard]] Sum take_small();

 private:
  struct Entry {
    Sum sum;
    UnixMillis first;
    UnixMillis last;
  };

  void drop_smaller_half();

  std::size_t most_;
  std::map<FlowKey, Entry> entries_;
  Sum small_;
};

}  // namespace daymark::egress
