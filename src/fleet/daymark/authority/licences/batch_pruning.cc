#include "daymark/authority/licences/batch_pruning.h"

#include "daymark/authority/forecast/batch_summary.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/sync/chip_hosts.h"
#include "daymark/base/hex.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"
#include "daymark/order/leaf_file.h"

namespace daymark::authority {

namespace {

std::vector<Byte> print_stored_number(std::uint64_t number) {
  ByteArray<8> out{};
  put_big_endian(number, std::span(out));
  return {out.begin(), out.end()};
}

Outcome<std::uint64_t> parse_stored_number(ByteView bytes) {
  if (bytes.size() != 8) return refuse(errc::authority_leaves_damaged, "pruned batches");
  return get_big_endian<std::uint64_t>(bytes.first<8>());
}

Outcome<UnixMillis> batch_logged_at(Records& records, const IssuedBatch& batch) {
  DAYMARK_TRY(const auto stored, records.order(batch.order));
  if (!stored || !stored->publication)
    return refuse(errc::authority_not_found, to_hex(batch.order));
  return stored->publication->logged_at;
}

/// The first public batch after the number `done` and before the number `newest`.
Outcome<std::optional<IssuedBatch>> batch_after(Records& records, std::uint64_t done,
                                                std::uint64_t newest) {
  for (std::uint64_t number = done + 1; number < newest; ++number) {
    DAYMARK_TRY(const auto found, records.batches({.before = number + 1, .limit = 1}));
    if (!found.empty() && found.front().place.number == number) return found.front();
  }
  return std::nullopt;
}

Outcome<std::map<ChipId, std::uint64_t>> attested_licences(Records& records,
                                                           const std::set<ChipId>& chips) {
  DAYMARK_TRY(const auto stored,
              records.documents_among(DocumentKind::attestation, sync::listed(chips)));
  std::map<ChipId, std::uint64_t> out;
  for (const Document& one : stored) {
    DAYMARK_TRY(const cbor::Sign1 message, about(cbor::parse_sign1(one.body), "attestation"));
    DAYMARK_TRY(const auto claims,
                about(governor::parse_attestation(message.payload), "attestation"));
    out[one.chip] = claims.licence;
  }
  return out;
}

/// Adds a document to `out` for each leaf of the page that must be kept.
Outcome<void> select_needed(Records& records, const BatchPlace& batch,
                            std::span<const ArchivedLeaf> page, UnixMillis now,
                            std::vector<Document>& out) {
  std::vector<order::Leaf> leaves(page.size());
  std::set<ChipId> chips;
  for (std::size_t i = 0; i < page.size(); ++i) {
    DAYMARK_CHECK(about(order::parse_leaf_into(page[i].leaf, leaves[i]), "leaf"));
    chips.insert(leaves[i].chip);
  }
  DAYMARK_TRY(auto attested, attested_licences(records, chips));
  for (std::size_t i = 0; i < page.size(); ++i) {
    const order::Leaf& leaf = leaves[i];
    const bool is_needed = leaf.kind == order::LeafKind::denial || leaf.not_after > now ||
                           attested[leaf.chip] == leaf.id;
    if (!is_needed) continue;
    out.push_back(
        {DocumentKind::retained_leaf, leaf.chip, print_stored_number(batch.number),
         order::print_leaf_file({page[i].leaf, page[i].index, {batch.leaves}, page[i].path}), now});
  }
  return {};
}

/// Stores the leaves that are needed, and returns whether the batch may be removed.
Outcome<bool> retain_needed(Records& records, LeafArchive& archive, const BatchPlace& batch,
                            UnixMillis now) {
  constexpr std::size_t at_once = 1024;
  std::vector<Document> needed;
  for (std::uint64_t read = 0; read < batch.leaves;) {
    DAYMARK_TRY(const auto page, archive.proven_page(batch.root, {read, at_once}));
    if (page.empty()) return refuse(errc::authority_leaves_damaged, to_hex(batch.root));
    DAYMARK_CHECK(select_needed(records, batch, page, now, needed));
    if (3 * needed.size() > batch.leaves) return false;
    read += page.size();
  }
  std::size_t written = 0;
  const auto write_some = [&](Records& group) -> Outcome<void> {
    for (const std::size_t end = std::min(written + at_once, needed.size()); written < end;
         ++written)
      DAYMARK_CHECK(group.put_document(needed[written]));
    return {};
  };
  while (written < needed.size())
    DAYMARK_CHECK(records.write_together(write_some));
  return true;
}

}  // namespace

Outcome<std::uint64_t> pruned_until(Records& records) {
  DAYMARK_TRY(const auto marks, records.documents(DocumentKind::pruned_until, {}));
  return marks.empty() ? 0 : parse_stored_number(marks.front().body);
}

Outcome<Millis> update_retention(Records& records, std::optional<Millis> chosen) {
  DAYMARK_TRY(const auto stored, records.documents(DocumentKind::retention, {}));
  if (!chosen && stored.empty()) return days(400);
  if (!chosen) {
    DAYMARK_TRY(const std::uint64_t millis, parse_stored_number(stored.front().body));
    return Millis{static_cast<std::int64_t>(millis)};
  }
  const std::vector<Byte> body = print_stored_number(static_cast<std::uint64_t>(chosen->value));
  if (stored.empty() || stored.front().body != body)
    DAYMARK_CHECK(records.put_document({DocumentKind::retention, {}, {}, body, {}}));
  return *chosen;
}

Outcome<bool> prune_oldest_batch(Records& records, LeafArchive& archive, Millis retention) {
  DAYMARK_TRY(const auto newest, records.batches({.limit = 1}));
  if (newest.empty()) return false;
  DAYMARK_TRY(const std::uint64_t done, pruned_until(records));
  DAYMARK_TRY(const auto batch, batch_after(records, done, newest.front().place.number));
  if (!batch) return false;
  DAYMARK_TRY(const UnixMillis now, batch_logged_at(records, newest.front()));
  DAYMARK_TRY(const UnixMillis logged_at, batch_logged_at(records, *batch));
  if (now - logged_at < retention) return false;
  // The mark comes last, so that a crash repeats the work. The batch may then be gone already.
  DAYMARK_TRY(const auto facts, archive.find(batch->place.root));
  if (facts) {
    DAYMARK_TRY(const bool may_go, retain_needed(records, archive, batch->place, now));
    if (may_go) {
      DAYMARK_CHECK(forecast::remove_summary(records, batch->place.root));
      DAYMARK_CHECK(archive.remove(batch->place.root));
    }
  }
  DAYMARK_CHECK(records.put_document(
      {DocumentKind::pruned_until, {}, {}, print_stored_number(batch->place.number), now}));
  return true;
}

Outcome<std::map<std::uint64_t, order::LeafFile>> retained_leaves(Records& records,
                                                                  const ChipId& chip) {
  DAYMARK_TRY(const auto stored, records.documents(DocumentKind::retained_leaf, chip));
  std::map<std::uint64_t, order::LeafFile> out;
  for (const Document& one : stored) {
    DAYMARK_TRY(const std::uint64_t number, parse_stored_number(one.subject));
    DAYMARK_TRY(out[number], about(order::parse_leaf_file(one.body), "leaf"));
  }
  return out;
}

}  // namespace daymark::authority
