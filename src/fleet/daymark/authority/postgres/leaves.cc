#include "daymark/authority/postgres/leaves.h"

#include <algorithm>
#include <deque>
#include <vector>

#include <fmt/format.h>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/licences/leaf_nodes.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/mutex.h"
#include "daymark/tlog/frontier.h"
#include "daymark/tlog/tiles.h"

namespace daymark::authority::postgres {

namespace {

// A batch's tree has two levels: pages of 64 leaves, and a tree of the pages' hashes. Trees split
// at powers of two (RFC 9162 §2.1.1), so a leaf's path is its path in the page, followed by the
// page's.

constexpr std::uint64_t leaves_a_page = 64;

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

/// Bytes of leaves that go into one transaction, and pages that one query fetches.
constexpr std::size_t leaf_bytes_at_once = 1UL << 20;
constexpr std::uint64_t pages_at_once = 64;
/// The newest batch, the one before it, and drafts.
constexpr std::size_t open_batches_max = 4;

/// A batch has no root until its last page is written: nobody finds it before.
class PageWriter final : public LeafWriter {
 public:
  PageWriter(Session& session, std::int64_t batch)
      : session_(session), batch_(batch), work_(session.begin(Writer::leader)) {}

  PageWriter(const PageWriter&) = delete;
  PageWriter& operator=(const PageWriter&) = delete;
  PageWriter(PageWriter&&) = delete;
  PageWriter& operator=(PageWriter&&) = delete;

  /// What can't be removed now is removed by the next leader.
  ~PageWriter() override {
    (void)session_.write(Writer::leader, "DELETE FROM leaf_batches WHERE id = $1 AND root IS NULL",
                         {batch_});
  }

  Outcome<void> add(ByteView leaf) override {
    DAYMARK_CHECK(about(tlog::add_to_bundle(page_, leaf), "leaf"));
    page_edge_.append(tlog::hash_leaf(leaf, tlog::batch_tree));
    if (++leaves_ % leaves_a_page == 0) end_page();
    if (work_.bytes() < leaf_bytes_at_once) return {};
    DAYMARK_CHECK(session_.commit(std::exchange(work_, session_.begin(Writer::leader))));
    return {};
  }

  Outcome<order::BatchContent> finish(std::uint64_t slots, UnixMillis until) override {
    if (!page_.empty()) end_page();
    const order::BatchContent out{pages_edge_.root(), leaves_};
    // A batch with this root has the same leaves, so the stored one is kept.
    work_.add(
        "UPDATE leaf_batches SET root = $2, leaves = $3, slots = $4, until = $5 "
        "WHERE id = $1 AND NOT EXISTS (SELECT FROM leaf_batches WHERE root = $2)",
        {batch_, ByteView(out.root), out.leaves, slots, until.value});
    DAYMARK_CHECK(session_.commit(work_));
    return out;
  }

 private:
  void end_page() {
    const Digest hash = page_edge_.root();
    work_.add("INSERT INTO leaf_pages(batch, page, hash, leaves) VALUES($1, $2, $3, $4)",
              {batch_, pages_edge_.size().value, ByteView(hash), ByteView(page_)});
    pages_edge_.append(hash);
    page_edge_ = tlog::Frontier(tlog::batch_tree);
    page_.clear();
  }

  Session& session_;
  std::int64_t batch_;
  store::Pipeline work_;
  std::vector<Byte> page_;
  tlog::Frontier page_edge_{tlog::batch_tree};
  tlog::Frontier pages_edge_{tlog::batch_tree};
  std::uint64_t leaves_ = 0;
};

/// Gathers the leaves that a Page asks for out of whole pages.
class PageCutter {
 public:
  PageCutter(const Page& page, std::uint64_t leaves)
      : next_(std::min(page.after, leaves)), end_(next_ + std::min(page.limit, leaves - next_)) {}

  [[nodiscard]] bool wants_more() const { return next_ < end_; }

  [[nodiscard]] std::uint64_t next_page() const { return next_ / leaves_a_page; }

  [[nodiscard]] std::uint64_t last_page() const { return (end_ - 1) / leaves_a_page; }

  void offer(ArchivedLeaf leaf) {
    if (leaf.index.value != next_ || !wants_more()) return;
    bytes_ += leaf.leaf.size();
    if (bytes_ > leaf_page_bytes && !found_.empty()) {
      end_ = next_;
      return;
    }
    found_.push_back(std::move(leaf));
    ++next_;
  }

  [[nodiscard]] std::vector<ArchivedLeaf> finish() { return std::move(found_); }

 private:
  std::uint64_t next_;
  std::uint64_t end_;
  std::size_t bytes_ = 0;
  std::vector<ArchivedLeaf> found_;
};

class PostgresArchive final : public LeafArchive {
 public:
  explicit PostgresArchive(Session& session) : session_(session) {}

  Outcome<std::unique_ptr<LeafWriter>> begin() override {
    DAYMARK_TRY(const auto rows,
                session_.commit(session_.begin(Writer::leader)
                                    .add("INSERT INTO leaf_batches DEFAULT VALUES RETURNING id")));
    DAYMARK_TRY(const std::int64_t batch, rows.front()[0].integer(0));
    return std::unique_ptr<LeafWriter>(std::make_unique<PageWriter>(session_, batch));
  }

  Outcome<std::optional<BatchFacts>> find(const Digest& root) override {
    DAYMARK_TRY(
        const store::PostgresRows rows,
        session_.database().query("SELECT leaves, slots, until FROM leaf_batches WHERE root = $1",
                                  {ByteView(root)}));
    if (rows.empty()) return std::nullopt;
    BatchFacts out;
    DAYMARK_TRY(out.leaves, rows[0].unsigned_integer(0));
    DAYMARK_TRY(out.slots, rows[0].unsigned_integer(1));
    DAYMARK_TRY(out.until.value, rows[0].integer(2));
    return out;
  }

  Outcome<ArchivedLeaf> leaf(const Digest& root, LeafIndex index) override {
    DAYMARK_TRY(std::vector<ArchivedLeaf> one, read(root, {index.value, 1}, true));
    if (one.empty()) return refuse(errc::authority_not_found, to_hex(root));
    return std::move(one.front());
  }

  Outcome<LeafList> page(const Digest& root, const Page& page) override {
    DAYMARK_TRY(std::vector<ArchivedLeaf> found, read(root, page, false));
    LeafList out;
    out.reserve(found.size());
    for (ArchivedLeaf& one : found)
      out.push_back(std::move(one.leaf));
    return out;
  }

  Outcome<std::vector<ArchivedLeaf>> proven_page(const Digest& root, const Page& page) override {
    return read(root, page, true);
  }

  Outcome<std::vector<Digest>> roots() override {
    std::vector<Digest> out;
    DAYMARK_CHECK(session_.database().each(
        "SELECT root FROM leaf_batches WHERE root IS NOT NULL ORDER BY root", {},
        [&](const store::Columns& row) -> Outcome<void> {
          DAYMARK_TRY(out.emplace_back(), row.array<32>(0));
          return {};
        }));
    return out;
  }

  Outcome<void> remove(const Digest& root) override {
    {
      const MutexLock lock(mutex_);
      std::erase_if(open_, [&](const auto& batch) { return batch->root == root; });
    }
    return session_.write(Writer::leader, "DELETE FROM leaf_batches WHERE root = $1",
                          {ByteView(root)});
  }

 private:
  struct OpenTree {
    Digest root{};
    std::uint64_t leaves = 0;
    PageTree tree;
  };

  Outcome<std::shared_ptr<const OpenTree>> open(const Digest& root) {
    MutexLock lock(mutex_);
    const auto known = std::ranges::find(open_, root, &OpenTree::root);
    if (known != open_.end()) return *known;
    lock.unlock();
    DAYMARK_TRY(const std::optional<BatchFacts> facts, find(root));
    if (!facts) return refuse(errc::authority_not_found, to_hex(root));
    OpenTree batch{root, facts->leaves, {}};
    DAYMARK_CHECK(session_.database().each(
        "SELECT hash FROM leaf_pages "
        "WHERE batch = (SELECT id FROM leaf_batches WHERE root = $1) ORDER BY page",
        {ByteView(root)}, [&](const store::Columns& row) -> Outcome<void> {
          DAYMARK_TRY(const Digest hash, row.array<32>(0));
          batch.tree.add_page(hash);
          return {};
        }));
    if (batch.tree.root() != root) return refuse(errc::authority_leaves_damaged, to_hex(root));
    lock.lock();
    if (open_.size() == open_batches_max) open_.pop_front();
    return open_.emplace_back(std::make_shared<const OpenTree>(std::move(batch)));
  }

  Outcome<std::vector<ArchivedLeaf>> read(const Digest& root, const Page& page, bool with_paths) {
    DAYMARK_TRY(const auto batch, open(root));
    PageCutter cutter(page, batch->leaves);
    while (cutter.wants_more()) {
      const std::uint64_t first = cutter.next_page();
      DAYMARK_CHECK(fetch(*batch, with_paths, cutter));
      const bool stuck = cutter.wants_more() && cutter.next_page() == first;
      if (!stuck) continue;
      // Another replica may have pruned the batch since it was opened.
      DAYMARK_TRY(const auto facts, find(root));
      return refuse(facts ? errc::authority_leaves_damaged : errc::authority_not_found,
                    to_hex(root));
    }
    return cutter.finish();
  }

  Outcome<void> fetch(const OpenTree& batch, bool with_paths, PageCutter& cutter) {
    const std::uint64_t first = cutter.next_page();
    return session_.database().each(
        "SELECT page, leaves FROM leaf_pages "
        "WHERE batch = (SELECT id FROM leaf_batches WHERE root = $1) AND page BETWEEN $2 AND $3 "
        "ORDER BY page",
        {ByteView(batch.root), first, std::min(cutter.last_page(), first + pages_at_once - 1)},
        [&](const store::Columns& row) -> Outcome<void> {
          DAYMARK_TRY(const std::uint64_t number, row.unsigned_integer(0));
          DAYMARK_TRY(const ByteView stored, row.bytes(1));
          DAYMARK_TRY(auto leaves, batch.tree.open_page(number, stored, with_paths));
          for (ArchivedLeaf& one : leaves)
            cutter.offer(std::move(one));
          return {};
        });
  }

  Session& session_;
  Mutex mutex_;
  std::deque<std::shared_ptr<const OpenTree>> open_ DAYMARK_GUARDED_BY(mutex_);  ///< oldest first
};

}  // namespace

std::unique_ptr<LeafArchive> leaves_in(Session& session) {
  return std::make_unique<PostgresArchive>(session);
}

Outcome<void> remove_unfinished_leaves(Session& session) {
  return session.write(Writer::leader, "DELETE FROM leaf_batches WHERE root IS NULL");
}

}  // namespace daymark::authority::postgres
