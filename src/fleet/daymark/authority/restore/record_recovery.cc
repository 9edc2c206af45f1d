#include "daymark/authority/restore/record_recovery.h"

#include <algorithm>
#include <limits>
#include <ranges>

#include <fmt/format.h>

#include "daymark/authority/orders/logged_order.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/order/appeal.h"
#include "daymark/order/errors.h"
#include "daymark/order/finding.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/usage/billing/commitment.h"

namespace daymark::authority {

Outcome<void> RecordRecovery::replay() {
  constexpr Page everything{.after = 0, .limit = std::numeric_limits<std::int32_t>::max()};
  DAYMARK_TRY(const auto findings, parts_.records.findings_page(everything));
  for (const StoredFinding& finding : findings)
    known_findings_.insert(finding.index);
  for (; next_.value < parts_.log.tree().size().value; ++next_.value) {
    DAYMARK_TRY(const std::vector<Byte> entry, parts_.log.entry(next_));
    if (billing::parse_commitment(entry)) continue;
    if (order::is_appeal_entry(entry)) {
      DAYMARK_CHECK(replay_appeal(next_, entry));
    } else if (order::is_finding_entry(entry)) {
      DAYMARK_CHECK(replay_finding(next_, entry));
    } else {
      DAYMARK_CHECK(replay_order(next_, entry));
    }
  }
  return {};
}

Outcome<void> RecordRecovery::replay_order(LeafIndex index, const std::vector<Byte>& entry) {
  DAYMARK_TRY(const order::SignedOrder logged, about(order::parse_signed_order(entry), "entry"));
  DAYMARK_TRY(const auto known, parts_.records.order(logged.order.hash));
  if (known && known->publication) return {};
  const bool is_lost_batch = !known && logged.order.kind == order::OrderKind::license;
  if (is_lost_batch && index.value < parts_.backed_up.value) return {};
  if (is_lost_batch) ++result_.lost_batches;
  const std::optional<std::vector<Byte>> file = known ? known->file : parts_.opener.open(entry);
  // New licences do not depend on a lost batch, so nobody is asked to open one.
  if (!file && !is_lost_batch) result_.sealed.push_back(entry);
  if (!file || !result_.sealed.empty()) return {};
  return record_order(index, *file, known.has_value());
}

Outcome<void> RecordRecovery::record_order(LeafIndex index, ByteView file, bool is_known) {
  DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, parse_file(file));
  const order::Order& order = parsed->order;
  const DatedCharter* const charter = parts_.orders.charters().find(order.charter);
  if (charter == nullptr) {
    return refuse(errc::order_charter, fmt::format("log entry {}", index.value),
                  "the amendment before it could not be proved. Start the witnesses and mirrors "
                  "of the earlier charter, or restore a newer backup");
  }
  governor::OrderParts logged{{}, {}, parsed->file.salt, parsed->file.content};
  DAYMARK_TRY(logged.envelope, about(order::envelope_of(parsed->file), "order"));
  Outcome<Publication> publication;
  const auto proves = [&](const std::string& proof, const order::Charter& under) {
    logged.proof = proof;
    publication = check_logged(logged, under);
    return publication.has_value();
  };
  const bool is_batch = order.kind == order::OrderKind::license;
  if (find_proof(index, *charter, proves).empty()) {
    if (is_known || is_batch) return {};
    // As after a crash, the authority publishes the order when it starts, unless it has expired.
    result_.unproven.push_back(index.value);
    return parts_.records.add_order({order.hash, order.kind, {file.begin(), file.end()}, {}}, {});
  }
  if (is_batch) return record_batch(*parsed, *publication, is_known);
  DAYMARK_CHECK(parts_.orders.adopt(logged));
  ++result_.counts[std::string(order::name_of(order.kind))];
  const TreeSize size =
      tlog::parse_checkpoint(tlog::parse_proof(logged.proof)->checkpoint)->head.size;
  const bool is_first_proof = size.value == index.value + 1;
  if (!is_first_proof && publication->binds_at > publication->logged_at) {
    result_.proven_later.push_back(index.value);
  }
  return {};
}

/// A batch whose leaves are lost is recorded with no slots, so no chip's leaf is looked up in it.
Outcome<void> RecordRecovery::record_batch(const ParsedFile& parsed, const Publication& publication,
                                           bool is_known) {
  const order::Order& order = parsed.order;
  if (!is_known) {
    const StoredOrder stored{order.hash, order.kind, order::print_order_file(parsed.file), {}};
    const Outcome<void> added =
        parts_.records.add_licence(stored, {order.batch_root, order.seq, 0, 0});
    // A stale authority may have given the same number to a batch that it never published.
    if (!added && added.error().error.code == errc::authority_stream_taken) return {};
    DAYMARK_CHECK(added);
  }
  ++result_.counts[std::string(order::name_of(order.kind))];
  return parts_.records.publish_order(order.hash, publication);
}

Outcome<void> RecordRecovery::replay_appeal(LeafIndex index, const std::vector<Byte>& entry) {
  DAYMARK_TRY(const order::Appeal appeal, about(order::read_appeal_entry(entry), "entry"));
  DAYMARK_TRY(const std::vector<StoredAppeal> known, parts_.records.appeals(appeal.order));
  if (!known.empty() || !result_.sealed.empty()) return {};
  StoredAppeal out{appeal.hash, appeal.order, entry, index, {}, {}};
  const auto scratch = std::make_unique<order::ProofScratch>();
  out.proof = find_proof_under_any_charter(
      index, [&](const std::string& proof, const order::Charter& charter) {
        const auto proven = order::prove_appeal({entry, proof}, charter, *scratch);
        if (proven) out.logged_at = proven->logged_at();
        return proven.has_value();
      });
  if (out.proof.empty()) return {};
  ++result_.counts["appeal"];
  return parts_.records.add_appeal(out);
}

Outcome<void> RecordRecovery::replay_finding(LeafIndex index, const std::vector<Byte>& entry) {
  if (known_findings_.contains(index)) return {};
  const std::optional<std::vector<Byte>> file = parts_.opener.open(entry);
  if (!file) result_.sealed.push_back(entry);
  if (!file || !result_.sealed.empty()) return {};
  DAYMARK_TRY(const order::FindingFile parsed, about(order::parse_finding_file(*file), "finding"));
  DAYMARK_TRY(const order::Finding finding, about(order::read_finding(parsed), "finding"));
  StoredFinding out{finding.hash, *file, index, {}, {}};
  out.proof = find_proof_under_any_charter(
      index, [&](const std::string& proof, const order::Charter& charter) {
        const Result<UnixMillis> logged_at = order::prove_finding(parsed, proof, charter);
        if (logged_at) out.logged_at = *logged_at;
        return logged_at.has_value();
      });
  if (out.proof.empty()) return {};
  ++result_.counts["finding"];
  return parts_.records.add_finding(out);
}

/// PROTOCOL §2.6: the first witnessed proof counts, so the smallest checkpoints are tried first.
std::string RecordRecovery::find_proof(LeafIndex index, const DatedCharter& dated,
                                       const CheckProof& check) {
  const Result<order::Charter> charter = order::parse_charter(dated.encoded);
  if (!charter) return {};
  parts_.cosigners.add(*charter);
  for (TreeSize size{index.value + 1};; ++size.value) {
    const std::string checkpoint = parts_.cosigners.first_from(size, *charter);
    const Result<tlog::Checkpoint> note = tlog::parse_checkpoint(checkpoint);
    if (!note) return {};
    size = note->head.size;
    const auto path = parts_.log.tree().inclusion_path(index, size);
    if (!path) return {};
    std::string proof = tlog::make_proof(index, *path, checkpoint);
    if (check(proof, *charter)) return proof;
  }
}

/// Appeals and findings do not name their charter. An entry without a proof is noted as unproven.
std::string RecordRecovery::find_proof_under_any_charter(LeafIndex index, const CheckProof& check) {
  for (const CharterLink* const link : std::views::reverse(parts_.orders.charters().links())) {
    std::string proof = find_proof(index, link->charter, check);
    if (!proof.empty()) return proof;
  }
  result_.unproven.push_back(index.value);
  return {};
}

}  // namespace daymark::authority
