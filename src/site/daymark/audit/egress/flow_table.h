// Adds up traffic by sender and destination in bounded memory. When the table is full, the smaller
// half of the flows is merged into one total, so many small flows cannot hide a large one.
#pragma once

#include <map>
#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

/// Not thread-safe.
class FlowTable {
 public:
  /// `most` is the capacity in flows, at least 2. Each flow takes about 300 bytes.
  explicit FlowTable(std::size_t most = egress::flows_max) : most_(most) {}

  void add(const Flow& flow);

  /// Returns all flows, largest first.
  [[nodiscard]] std::vector<Flow> flows() const;

  /// Returns the total of the flows dropped since the previous call.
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
