#include "daymark/audit/egress/flow_table.h"

#include <algorithm>

namespace daymark::egress {

void FlowTable::add(const Flow& flow) {
  const auto [at, fresh] = entries_.try_emplace(flow.key, Entry{{}, flow.first, flow.last});
  Entry& entry = at->second;
  entry.sum += flow.sum;
  entry.first = std::min(entry.first, flow.first);
  entry.last = std::max(entry.last, flow.last);
  if (fresh && entries_.size() > most_) drop_smaller_half();
}

void FlowTable::drop_smaller_half() {
  std::vector<std::map<FlowKey, Entry>::iterator> all;
  for (auto at = entries_.begin(); at != entries_.end(); ++at)
    all.push_back(at);
  const auto middle = all.begin() + static_cast<std::ptrdiff_t>(all.size() / 2);
  std::ranges::nth_element(all, middle, {}, [](const auto& at) { return at->second.sum.bytes; });
  for (auto at = all.begin(); at != middle; ++at) {
    small_ += (*at)->second.sum;
    entries_.erase(*at);
  }
}

std::vector<Flow> FlowTable::flows() const {
  std::vector<Flow> out;
  out.reserve(entries_.size());
  for (const auto& [key, entry] : entries_)
    out.push_back({key, entry.sum, entry.first, entry.last});
  std::ranges::stable_sort(out, std::ranges::greater(),
                           [](const Flow& flow) { return flow.sum.bytes; });
  return out;
}

Sum FlowTable::take_small() {
  return std::exchange(small_, {});
}

}  // namespace daymark::egress
