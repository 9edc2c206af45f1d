#include "daymark/bundle/chain_search.h"

#include <algorithm>
#include <map>

namespace daymark::bundle {

namespace {

using governor::Taken;

/// The most chain steps that one search may compute, which take about a second.
constexpr std::size_t chain_steps_max = std::size_t{1} << 21U;

class ChainSearch {
 public:
  ChainSearch(const Taken& end, const ChainPieces& pieces)
      : end_(end), orders_(pieces.orders), used_(pieces.orders.size()) {
    for (const ChainMark& mark : pieces.marks) {
      known_[mark.taken.count] = mark.taken.hash;
      const auto found = std::ranges::find(orders_, mark.order);
      if (found != orders_.end()) {
        likely_[mark.taken.count] = static_cast<std::size_t>(found - orders_.begin());
      }
    }
    known_[end.count] = end.hash;
  }

  /// If `rising` is set, only the few sequences that follow the log's order are tried.
  bool search(const Taken& start, bool rising) {
    rising_ = rising;
    const bool enough = end_.count <= start.count + orders_.size();
    return enough && fits(start) && lead(start);
  }

  [[nodiscard]] const std::vector<std::size_t>& path() const { return path_; }

 private:
  /// Continues the search from `at`, which is consistent with the receipts.
  bool lead(const Taken& at) {
    if (at.count == end_.count) return true;
    const auto named = likely_.find(at.count + 1);
    const std::size_t likely = named == likely_.end() ? orders_.size() : named->second;
    if (likely < orders_.size() && take(at, likely)) return true;
    const std::size_t first = rising_ && !path_.empty() ? path_.back() + 1 : 0;
    for (std::size_t i = first; i < orders_.size(); ++i)
      if (i != likely && take(at, i)) return true;
    return false;
  }

  bool take(const Taken& at, std::size_t order) {
    if (used_[order] || steps_ == chain_steps_max) return false;
    ++steps_;
    const Taken next = governor::chain_order(at, orders_[order]);
    if (!fits(next)) return false;
    used_[order] = true;
    path_.push_back(order);
    if (lead(next)) return true;
    path_.pop_back();
    used_[order] = false;
    return false;
  }

  [[nodiscard]] bool fits(const Taken& at) const {
    const auto known = known_.find(at.count);
    return at.count <= end_.count && (known == known_.end() || known->second == at.hash);
  }

  Taken end_;
  const std::vector<Digest>& orders_;
  std::map<std::uint64_t, Digest> known_;        ///< values by their count
  std::map<std::uint64_t, std::size_t> likely_;  ///< the order that a receipt of a count names
  std::vector<bool> used_;
  std::vector<std::size_t> path_;
  std::size_t steps_ = 0;
  bool rising_ = false;
};

}  // namespace

std::optional<FoundChain> find_chain(const Taken& end, const ChainPieces& pieces) {
  ChainSearch search(end, pieces);
  for (const bool rising : {true, false}) {
    for (std::size_t i = 0; i < pieces.starts.size(); ++i)
      if (search.search(pieces.starts[i], rising)) return FoundChain{i, search.path()};
  }
  return std::nullopt;
}

}  // namespace daymark::bundle
