// An in-memory archive for the licence batches of a simulated authority.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/tlog/tree.h"

namespace daymark::twin {

/// Keeps only the newest batches, because chips and drafts need no others. Not thread-safe.
class MemoryBatches final : public authority::LeafArchive {
 public:
  static constexpr std::size_t batches_kept = 12;

  [[nodiscard]] Outcome<std::unique_ptr<authority::LeafWriter>> begin() override;
  [[nodiscard]] Outcome<std::optional<authority::BatchFacts>> find(const Digest& root) override;
  [[nodiscard]] Outcome<authority::ArchivedLeaf> leaf(const Digest& root, LeafIndex index) override;
  [[nodiscard]] Outcome<authority::LeafList> page(const Digest& root,
                                                  const authority::Page& page) override;
  [[nodiscard]] Outcome<std::vector<authority::ArchivedLeaf>> proven_page(
      const Digest& root, const authority::Page& page) override;
  [[nodiscard]] Outcome<std::vector<Digest>> roots() override;
  [[nodiscard]] Outcome<void> remove(const Digest& root) override;

 private:
  class Writer;

  struct Batch {
    Digest root{};
    authority::BatchFacts facts;
    authority::LeafList leaves;
    tlog::Tree tree{tlog::batch_tree};
  };

  [[nodiscard]] Outcome<const Batch*> batch(const Digest& root) const;

  std::deque<Batch> batches_;
};

}  // namespace daymark::twin
