#include "daymark/sim/twin/memory_batches.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"

namespace daymark::twin {

using authority::ArchivedLeaf;
using authority::BatchFacts;
using authority::LeafList;

class MemoryBatches::Writer final : public authority::LeafWriter {
 public:
  explicit Writer(MemoryBatches& archive) : archive_(archive) {}

  Outcome<void> add(ByteView leaf) override {
    batch_.leaves.emplace_back(leaf.begin(), leaf.end());
    batch_.tree.append(leaf);
    return {};
  }

  Outcome<order::BatchContent> finish(std::uint64_t slots, UnixMillis until) override {
    batch_.root = batch_.tree.head().root;
    batch_.facts = {batch_.leaves.size(), slots, until};
    const order::BatchContent out{batch_.root, batch_.facts.leaves};
    archive_.batches_.push_back(std::move(batch_));
    if (archive_.batches_.size() > batches_kept) archive_.batches_.pop_front();
    return out;
  }

 private:
  MemoryBatches& archive_;
  Batch batch_;
};

Outcome<const MemoryBatches::Batch*> MemoryBatches::batch(const Digest& root) const {
  const auto found = std::ranges::find(batches_, root, &Batch::root);
  if (found == batches_.end()) return refuse(errc::authority_not_found, to_hex(root));
  return &*found;
}

Outcome<std::unique_ptr<authority::LeafWriter>> MemoryBatches::begin() {
  return std::make_unique<Writer>(*this);
}

Outcome<std::optional<BatchFacts>> MemoryBatches::find(const Digest& root) {
  const auto found = std::ranges::find(batches_, root, &Batch::root);
  return found == batches_.end() ? std::nullopt : std::optional(found->facts);
}

Outcome<ArchivedLeaf> MemoryBatches::leaf(const Digest& root, LeafIndex index) {
  DAYMARK_TRY(const Batch* const held, batch(root));
  DAYMARK_TRY(std::vector<Digest> path,
              about(held->tree.inclusion_path(index, held->tree.size()), "leaf"));
  return ArchivedLeaf{held->leaves[index.value], index, std::move(path)};
}

Outcome<LeafList> MemoryBatches::page(const Digest& root, const authority::Page& page) {
  DAYMARK_TRY(const Batch* const held, batch(root));
  const std::size_t first = std::min<std::size_t>(page.after, held->leaves.size());
  const std::size_t count = std::min<std::size_t>(page.limit, held->leaves.size() - first);
  const auto begin = held->leaves.begin() + static_cast<std::ptrdiff_t>(first);
  return LeafList(begin, begin + static_cast<std::ptrdiff_t>(count));
}

Outcome<std::vector<ArchivedLeaf>> MemoryBatches::proven_page(const Digest& root,
                                                              const authority::Page& page) {
  DAYMARK_TRY(const LeafList leaves, this->page(root, page));
  std::vector<ArchivedLeaf> out;
  for (std::size_t i = 0; i < leaves.size(); ++i) {
    DAYMARK_TRY(ArchivedLeaf one, leaf(root, {page.after + i}));
    out.push_back(std::move(one));
  }
  return out;
}

Outcome<std::vector<Digest>> MemoryBatches::roots() {
  std::vector<Digest> out;
  out.reserve(batches_.size());
  for (const Batch& held : batches_)
    out.push_back(held.root);
  std::ranges::sort(out);
  return out;
}

Outcome<void> MemoryBatches::remove(const Digest& root) {
  std::erase_if(batches_, [&](const Batch& held) { return held.root == root; });
  return {};
}

}  // namespace daymark::twin
