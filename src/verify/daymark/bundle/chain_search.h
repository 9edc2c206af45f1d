// In which sequence a chip took its orders, found by the chain that it attests.
//
// Orders have no sequence of their own, and each chip hears of them in another one. Its receipts
// name the chain's value after each; what a lost receipt would have told is tried out.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "daymark/governor/documents.h"

namespace daymark::bundle {

/// From a receipt: the chain's value, and the order that it acknowledges.
struct ChainMark {
  governor::Taken taken;
  Digest order{};
};

/// The inputs of the search.
struct ChainPieces {
  std::vector<governor::Taken> starts;  ///< where the chain may begin, the likeliest first
  std::vector<Digest> orders;           ///< in the order of the log, as most chips take them
  std::vector<ChainMark> marks;
};

/// Indexes into the pieces.
struct FoundChain {
  std::size_t start = 0;
  std::vector<std::size_t> orders;
};

/// Finds the sequence of orders that leads to `end`, using each at most once. Returns nothing if
/// there is none, or if so many receipts are missing that the search gives up.
[[nodiscard]] std::optional<FoundChain> find_chain(const governor::Taken& end,
                                                   const ChainPieces& pieces);

}  // namespace daymark::bundle
