#include <algorithm>
#include <bit>
#include <functional>
#ifndef __wasi__
#include <future>
#endif

#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure/disclosure_format_internal.h"
#include "daymark/usage/disclosure/disclosure_parts_internal.h"

namespace daymark::usage::internal {

namespace {

/// For fewer records than this, starting a thread takes longer than the work.
constexpr std::size_t small = std::size_t{1} << 16U;
constexpr std::size_t threads_most = 16;

/// Starts `work` on another thread if it is large, and returns a function that gives its result.
/// The console's WebAssembly module has no threads.
template <class Work>
auto start_part(Work work, [[maybe_unused]] bool is_large) {
#ifdef __wasi__
  return work;
#else
  const std::launch policy = is_large ? std::launch::async : std::launch::deferred;
  return [result = std::async(policy, work).share()] { return result.get(); };
#endif
}

/// The parts of a ledger, with its records still encoded.
struct EncodedParts {
  std::vector<ByteView> records;
  std::vector<HiddenTree> hidden;
  std::uint64_t size = 0;
};

Result<HiddenTree> read_hidden(cbor::Reader& in, const EncodedParts& before) {
  HiddenTree out{before.size, before.records.size(), {}};
  DAYMARK_CHECK(cbor::read_layout(in, hidden_layout, out.head));
  return out;
}

Result<EncodedParts> read_encoded(ByteView sequence) {
  constexpr std::size_t record_size_usual = 100;
  EncodedParts out;
  out.records.reserve(sequence.size() / record_size_usual);
  cbor::Reader in(sequence);
  while (!in.at_end()) {
    DAYMARK_TRY(const cbor::Type type, in.peek());
    std::uint64_t count = 1;
    if (type == cbor::Type::array) {
      DAYMARK_TRY(const HiddenTree tree, read_hidden(in, out));
      out.hidden.push_back(tree);
      count = tree.head.size.value;
    } else {
      DAYMARK_TRY(const ByteView record, in.read_bytes(1, ledger::record_size_max));
      out.records.push_back(record);
    }
    if (count == 0 || count > records_most - out.size) return fail(errc::usage_proof_form);
    out.size += count;
  }
  return out;
}

Result<void> read_records(std::span<const ByteView> encoded, const ChipId& chip,
                          std::span<ledger::UsageRecord> out) {
  for (std::size_t i = 0; i < encoded.size(); ++i) {
    DAYMARK_TRY(out[i], ledger::parse_record(encoded[i]));
    DAYMARK_CHECK(ledger::check_plausible(out[i], any_peak));
    if (out[i].chip != chip) return fail(errc::usage_proof_chip);
  }
  return ok();
}

/// Parses the records in pieces, on all processors.
Result<void> read_shared(std::span<const ByteView> encoded, const ChipId& chip,
                         std::span<ledger::UsageRecord> out) {
  const std::size_t piece = std::max(small, encoded.size() / threads_most + 1);
  std::vector<std::function<Result<void>()>> pieces;
  for (std::size_t begin = 0; begin < encoded.size(); begin += piece) {
    const std::size_t count = std::min(piece, encoded.size() - begin);
    const auto read = [=] {
      return read_records(encoded.subspan(begin, count), chip, out.subspan(begin, count));
    };
    pieces.emplace_back(start_part(read, count >= small));
  }
  Result<void> done = ok();
  for (const auto& one : pieces) {
    const Result<void> read = one();
    if (done) done = read;
  }
  return done;
}

bool is_in_order(const std::vector<ledger::UsageRecord>& records) {
  const auto is_early = [](const ledger::UsageRecord& one, const ledger::UsageRecord& next) {
    return next.start < one.end;
  };
  return std::ranges::adjacent_find(records, is_early) == records.end();
}

class PartTree {
 public:
  explicit PartTree(const LedgerParts& parts) : parts_(parts) {}

  /// Returns the root of the `count` records that start at `begin`.
  [[nodiscard]] Result<ledger::Node> root(std::uint64_t begin, std::uint64_t count) const {
    // Find the last hidden subtree that starts at or before `begin`.
    const auto next = std::ranges::upper_bound(parts_.hidden, begin, {}, &HiddenTree::begin);
    static constexpr HiddenTree none{};
    const HiddenTree& hidden = next == parts_.hidden.begin() ? none : *std::prev(next);
    if (hidden.begin == begin && hidden.head.size.value == count) {
      return ledger::Node{hidden.head.root, hidden.head.totals};
    }
    const bool is_apart = hidden.end() <= begin;
    const bool is_within = hidden.begin == begin && hidden.end() < begin + count;
    if (!is_apart && !is_within) return fail(errc::usage_proof_form);
    if (count == 1) return ledger::leaf_of(parts_.records[hidden.shown + (begin - hidden.end())]);
    return joined(begin, count);
  }

 private:
  [[nodiscard]] Result<ledger::Node> joined(std::uint64_t begin, std::uint64_t count) const {
    const std::uint64_t left_count = std::bit_floor(count - 1);
    const auto left_root = [&] { return root(begin, left_count); };
    const auto right_root = [&] { return root(begin + left_count, count - left_count); };
    if (count <= std::max<std::uint64_t>(small, parts_.size / threads_most)) {
      DAYMARK_TRY(const ledger::Node left, left_root());
      DAYMARK_TRY(const ledger::Node right, right_root());
      return ledger::parent_of(left, right);
    }
    const auto beside = start_part(left_root, true);
    const Result<ledger::Node> right = right_root();
    DAYMARK_TRY(const ledger::Node left, beside());
    if (!right) return right;
    return ledger::parent_of(left, *right);
  }

  const LedgerParts& parts_;
};

}  // namespace

Result<LedgerParts> read_ledger_parts(ByteView sequence, const ChipId& chip) {
  DAYMARK_TRY(EncodedParts encoded, read_encoded(sequence));
  LedgerParts out{{}, std::move(encoded.hidden), encoded.size};
  out.records.resize(encoded.records.size());
  DAYMARK_CHECK(read_shared(encoded.records, chip, out.records));
  if (!is_in_order(out.records)) return fail(errc::usage_proof_order);
  return out;
}

Result<ledger::Head> head_of_parts(const LedgerParts& parts) {
  if (parts.size == 0) return ledger::Head{};
  return head_of_subtree(parts, 0, parts.size);
}

Result<ledger::Head> head_of_subtree(const LedgerParts& parts, std::uint64_t begin,
                                     std::uint64_t count) {
  DAYMARK_TRY(const ledger::Node root, PartTree(parts).root(begin, count));
  return ledger::Head{{count}, root.hash, root.sums};
}

}  // namespace daymark::usage::internal
