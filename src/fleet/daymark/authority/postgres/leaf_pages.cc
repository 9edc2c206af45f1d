#include <fmt/format.h>

#include "daymark/authority/licences/leaf_nodes.h"
#include "daymark/authority/postgres/leaf_pages_internal.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/tlog/tiles.h"

namespace daymark::authority::postgres {

void PageTree::add_page(const Digest& hash) {
  const std::span<const Digest> completed = edge_.append(hash);
  nodes_.insert(nodes_.end(), completed.begin(), completed.end());
}

Outcome<std::vector<ArchivedLeaf>> PageTree::open_page(std::uint64_t page, ByteView stored,
                                                       bool with_paths) const {
  const auto damaged = [page] {
    return refuse(errc::authority_leaves_damaged, fmt::format("leaf_pages, page {}", page));
  };
  const Result<std::vector<ByteView>> leaves = tlog::parse_entries(stored);
  if (!leaves || leaves->empty() || page >= edge_.size().value) return damaged();
  std::vector<Digest> hashes;
  std::vector<ArchivedLeaf> out;
  for (const ByteView leaf : *leaves) {
    hashes.push_back(tlog::hash_leaf(leaf, tlog::batch_tree));
    out.push_back({{leaf.begin(), leaf.end()}, {page * leaves_a_page + out.size()}, {}});
  }
  const StoredNode above = [this](unsigned level, std::uint64_t position) -> Outcome<Digest> {
    return nodes_[tlog::completion_of(level, position)];
  };
  // A range that is its whole tree asks for no stored node.
  DAYMARK_TRY(RangePaths within, paths_around({{0}, hashes}, {hashes.size()}, {}));
  if (within.root != nodes_[tlog::completion_of(0, page)]) return damaged();
  if (!with_paths) return out;
  DAYMARK_TRY(const RangePaths beyond,
              paths_around({{page}, {&within.root, 1}}, edge_.size(), above));
  for (std::size_t i = 0; i < out.size(); ++i) {
    out[i].path = std::move(within.paths[i]);
    out[i].path.insert(out[i].path.end(), beyond.paths[0].begin(), beyond.paths[0].end());
  }
  return out;
}

}  // namespace daymark::authority::postgres
