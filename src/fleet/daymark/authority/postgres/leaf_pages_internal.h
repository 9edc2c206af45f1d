// A batch's tree in two storeys: pages of 64 leaves, and a tree of the pages' hashes. Trees split
// at powers of two (RFC 9162 §2.1.1), so a leaf's path is that in its page, then that of its page.
#pragma once

#include <vector>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/tlog/frontier.h"

namespace daymark::authority::postgres {

inline constexpr std::uint64_t leaves_a_page = 64;

/// The tree above the pages; takes a byte of memory for each leaf.
class PageTree {
 public:
  void add_page(const Digest& hash);

  [[nodiscard]] Digest root() const { return edge_.root(); }

  /// The leaves of a page as stored, each with its path to root() if that is wanted. Errors:
  /// errc::authority_leaves_damaged where they are not what the page's hash covers.
  [[nodiscard]] Outcome<std::vector<ArchivedLeaf>> open_page(std::uint64_t page, ByteView stored,
                                                             bool with_paths) const;

 private:
  tlog::Frontier edge_{tlog::batch_tree};
  std::vector<Digest> nodes_;  ///< in the order of their completion
};

}  // namespace daymark::authority::postgres
