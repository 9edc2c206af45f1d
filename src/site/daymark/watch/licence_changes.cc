#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/watch/event.h"

namespace daymark::watch {

namespace {

using TermsHash = ByteArray<8>;
using TermsByGpu = std::map<ChipId, TermsHash>;

/// A GPU that had no licence in the first batch that the watcher read may hold one from before.
constexpr TermsHash unknown_terms{};

TermsHash hash_of_terms(const order::Leaf& leaf) {
  std::string text = fmt::format("{} {} {} {} {} {} {}", leaf.allowance.value, leaf.cluster_max,
                                 leaf.link_megabytes_per_second, to_hex(leaf.program_root),
                                 leaf.level_least, leaf.job_classes, leaf.has_fence);
  const order::Fence& fence = leaf.fence;
  for (const order::FenceBeacon& beacon : std::span(fence.beacons).first(fence.beacon_count))
    text += to_hex(beacon.key.bytes);
  for (const order::FenceAlternative& one :
       std::span(fence.alternatives).first(fence.alternative_count)) {
    text += fmt::format(";{}", one.needed);
    for (const order::FenceClause& clause : std::span(one.clauses).first(one.clause_count))
      text += fmt::format(" {}:{}", clause.beacon, clause.round_trip_us_max);
  }
  const Digest hash = crypto::sha256(bytes_of(text));
  return array_of<sizeof(TermsHash)>(ByteView(hash).first(sizeof(TermsHash)));
}

/// The file has the batch's root, and then each GPU's chip ID and the hash of its terms.
TermsByGpu parse_summary(ByteView bytes) {
  constexpr std::size_t record_size = ChipId::size + sizeof(TermsHash);
  TermsByGpu out;
  for (std::size_t at = sizeof(Digest); at + record_size <= bytes.size(); at += record_size) {
    out[ChipId{array_of<ChipId::size>(bytes.subspan(at, ChipId::size))}] =
        array_of<sizeof(TermsHash)>(bytes.subspan(at + ChipId::size, sizeof(TermsHash)));
  }
  return out;
}

Outcome<void> save_summary(const std::string& file, const Digest& root, const TermsByGpu& terms) {
  std::vector<Byte> bytes(root.begin(), root.end());
  for (const auto& [chip, hash] : terms) {
    bytes.insert(bytes.end(), chip.view().begin(), chip.view().end());
    bytes.insert(bytes.end(), hash.begin(), hash.end());
  }
  return write_file(file, bytes, FileMode::secret);
}

Outcome<TermsByGpu> fetch_terms(const authority::AuthorityClient& server,
                                const monitor::SeenBatch* batch) {
  TermsByGpu out;
  if (batch == nullptr) return out;
  const Outcome<void> read = client::visit_leaves(
      server, {batch->root, batch->leaves}, [&](const order::Leaf& leaf) -> Outcome<void> {
        out[leaf.chip] =
            leaf.kind == order::LeafKind::licence ? hash_of_terms(leaf) : unknown_terms;
        return {};
      });
  // If the authority no longer has the batch, all terms count as new.
  if (!read && read.error().error.code == errc::authority_not_found) return TermsByGpu();
  DAYMARK_CHECK(read);
  return out;
}

}  // namespace

Outcome<void> compare_licence_terms(const authority::AuthorityClient& server,
                                    const monitor::FleetView& fleet, UnixMillis now,
                                    const std::string& file,
                                    const std::function<Outcome<void>(const Event&)>& report) {
  const Outcome<std::vector<Byte>> saved = read_file(file, 256UL << 20U);
  const bool is_first = !saved || saved->size() < sizeof(Digest);
  const monitor::SeenBatch* const batch = fleet.newest_batch();
  if (batch == nullptr) return is_first ? save_summary(file, {}, {}) : Outcome<void>{};
  if (!is_first && equal(ByteView(*saved).first(sizeof(Digest)), batch->root)) return {};
  DAYMARK_TRY(TermsByGpu terms, is_first ? fetch_terms(server, fleet.newest_batch_in_effect(now))
                                         : Outcome<TermsByGpu>(parse_summary(*saved)));
  const bool had_licences =
      std::ranges::any_of(terms, [](const auto& one) { return one.second != unknown_terms; });
  std::size_t changed = 0;
  ChipId example;
  DAYMARK_CHECK(client::visit_leaves(
      server, {batch->root, batch->leaves}, [&](const order::Leaf& leaf) -> Outcome<void> {
        // A GPU that sent no request has a denial, and keeps its terms.
        if (leaf.kind != order::LeafKind::licence) return {};
        const TermsHash hash = hash_of_terms(leaf);
        const auto [known, is_new] = terms.try_emplace(leaf.chip, hash);
        const TermsHash before = std::exchange(known->second, hash);
        const bool differs = is_new || (before == unknown_terms ? !had_licences : before != hash);
        if (differs && ++changed == 1) example = leaf.chip;
        return {};
      }));
  if (changed != 0) {
    DAYMARK_CHECK(report({EventKind::licence_terms, to_hex(batch->order),
                          fmt::format("GPUs that have new licence terms: {}. Stricter terms take "
                                      "effect after the notice period{}.",
                                      changed, is_first ? ", which may already have ended" : ""),
                          "For one of them, run: daymark gpu why " + to_hex(example.view())}));
  }
  return save_summary(file, batch->root, terms);
}

}  // namespace daymark::watch
