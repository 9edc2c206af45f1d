// Computes the root and the inclusion paths of a batch's Merkle tree from stored node hashes.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/tlog/merkle.h"

namespace daymark::authority {

/// The hash of the full subtree of 2^level leaves at `position` of its level, as it is stored.
using StoredNode = std::function<Outcome<Digest>(unsigned level, std::uint64_t position)>;

/// Consecutive leaves of a tree: the index of the first, and their hashes.
struct LeafRange {
  LeafIndex first;
  std::span<const Digest> leaves;
};

/// What a range of leaves proves.
struct RangePaths {
  Digest root{};
  std::vector<std::vector<Digest>> paths;  ///< of each leaf to that root, leaf first
};

/// Computes the root of a tree of `size` leaves from the hashes in `range`, which must lie within
/// the tree, and from stored nodes for the rest. The result is the tree's real root only if the
/// given leaves are correct. It reads a few nodes for each level. Errors: those of `node`.
[[nodiscard]] Outcome<Digest> root_around(const LeafRange& range, TreeSize size,
                                          const StoredNode& node);

/// The same with the paths; every node of the range is hashed once.
[[nodiscard]] Outcome<RangePaths> paths_around(const LeafRange& range, TreeSize size,
                                               const StoredNode& node);

}  // namespace daymark::authority
