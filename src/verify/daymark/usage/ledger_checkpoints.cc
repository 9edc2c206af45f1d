#include "daymark/usage/ledger_checkpoints.h"

#include <algorithm>
#include <filesystem>
#include <memory>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/layout.h"
#include "daymark/governor/documents.h"
#include "daymark/usage/append_internal.h"
#include "daymark/usage/disclosure/disclosure_format_internal.h"

namespace daymark::usage {

namespace {

using RecordSpan = std::span<const ledger::UsageRecord>;

Result<LedgerCheckpoint> read_checkpoint(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_TRY(const std::int64_t start, in.read_integer());
  DAYMARK_TRY(const ByteView saved, in.read_bytes(1, ledger::SumTree::state_size_max));
  DAYMARK_TRY(const ByteView attestation, in.read_bytes(1, governor::document_size_max));
  DAYMARK_CHECK(ledger::SumTree::load(saved, internal::any_peak));
  return LedgerCheckpoint{
      {start}, {saved.begin(), saved.end()}, {attestation.begin(), attestation.end()}};
}

ledger::SumTree tree_at(const LedgerCheckpoint& checkpoint) {
  return ledger::SumTree::load(checkpoint.ledger, internal::any_peak)
      .value_or(ledger::SumTree(internal::any_peak));
}

/// The records from the checkpoint on.
RecordSpan records_since(const LedgerCheckpoint& from, RecordSpan records) {
  const auto is_later = [&](const ledger::UsageRecord& one) {
    return one.start >= from.next_start;
  };
  return {std::ranges::find_if(records, is_later), records.end()};
}

/// Returns the prefix of `records` that leads from the checkpoint to `head`, if there is one.
std::optional<RecordSpan> records_up_to(const LedgerCheckpoint& from, RecordSpan records,
                                        const ledger::Head& head) {
  ledger::SumTree tree = tree_at(from);
  if (head.size < tree.size() || head.size.value - tree.size().value > records.size()) return {};
  const RecordSpan between = records.first(head.size.value - tree.size().value);
  const auto add = [&](const ledger::UsageRecord& one) { return tree.append(one).has_value(); };
  if (!std::ranges::all_of(between, add) || tree.head() != head) return {};
  return between;
}

/// Returns the checkpoints whose ledger this GPU has attested.
std::vector<const LedgerCheckpoint*> attested_by(const crypto::PublicKey& chip,
                                                 std::span<const LedgerCheckpoint> checkpoints) {
  std::vector<const LedgerCheckpoint*> out;
  const auto scratch = std::make_unique<governor::DocumentScratch>();
  for (const LedgerCheckpoint& one : checkpoints) {
    const auto attested = governor::verify_attestation(one.attestation, chip, *scratch);
    if (attested && attested->ledger == tree_at(one).head()) out.push_back(&one);
  }
  return out;
}

/// A series of the same chip that begins at the checkpoint.
AttestedRecords empty_series(const AttestedRecords& all, const LedgerCheckpoint& from) {
  return {{all.chip.name, {}, {}}, all.key, {}, from.ledger};
}

}  // namespace

std::string checkpoint_file_of(const std::string& records_file) {
  return records_file + ".checkpoints";
}

Outcome<std::vector<LedgerCheckpoint>> read_checkpoints(const std::string& path) {
  std::vector<LedgerCheckpoint> out;
  if (!path_exists(path)) return out;
  DAYMARK_TRY(const std::vector<Byte> content, read_file(path, std::size_t{1} << 30U));
  for (std::size_t at = 0; at < content.size();) {
    cbor::Reader in(ByteView(content).subspan(at));
    Result<LedgerCheckpoint> checkpoint = read_checkpoint(in);
    at += checkpoint ? in.offset() : 1;
    if (checkpoint) out.push_back(*std::move(checkpoint));
  }
  return out;
}

Outcome<void> append_checkpoint(const std::string& path, const LedgerCheckpoint& checkpoint) {
  std::error_code missing;
  const std::uintmax_t size = std::filesystem::file_size(path, missing);
  Outcome<void> done = append_to_file(path, cbor::encode([&](cbor::Writer& out) {
                                        out.open_array(3);
                                        out.put_integer(checkpoint.next_start.value);
                                        out.put_bytes(checkpoint.ledger);
                                        out.put_bytes(checkpoint.attestation);
                                      }));
  // A full disk may have left a partial write.
  if (!done) std::filesystem::resize_file(path, missing ? 0 : size, missing);
  return done;
}

std::optional<std::size_t> uncounted_records(const LedgerCheckpoint& from, RecordSpan records,
                                             const ledger::Head& head) {
  const RecordSpan since = records_since(from, records);
  const std::optional<RecordSpan> counted = records_up_to(from, since, head);
  return counted ? std::optional(since.size() - counted->size()) : std::nullopt;
}

std::vector<AttestedRecords> provable_series(const AttestedRecords& all,
                                             std::span<const LedgerCheckpoint> checkpoints) {
  const LedgerCheckpoint start;
  const LedgerCheckpoint* from = &start;
  RecordSpan rest = all.chip.records;
  std::vector<AttestedRecords> out;
  bool continues = false;
  const auto reach = [&](const ledger::Head& head, const std::vector<Byte>& attestation) {
    rest = records_since(*from, rest);
    const std::optional<RecordSpan> between = records_up_to(*from, rest, head);
    if (between && !continues) out.push_back(empty_series(all, *from));
    continues = between.has_value();
    if (!between) return;
    AttestedRecords& series = out.back();
    series.chip.records.insert(series.chip.records.end(), between->begin(), between->end());
    series.chip.ledger = head;
    series.attestation = attestation;
  };
  for (const LedgerCheckpoint* const next : attested_by(all.key, checkpoints)) {
    const ledger::Head head = tree_at(*next).head();
    if (head.size > all.chip.ledger.size) continue;
    reach(head, next->attestation);
    from = next;
  }
  reach(all.chip.ledger, all.attestation);
  return out;
}

bool covers_month(const AttestedRecords& series, const std::optional<Month>& month,
                  const ledger::Head& latest) {
  const std::vector<ledger::UsageRecord>& records = series.chip.records;
  const bool has_bounds = month && !records.empty();
  const bool from_first = records.size() == series.chip.ledger.size.value;
  const bool to_last = series.chip.ledger == latest;
  return (from_first || (has_bounds && records.front().start < month->begin)) &&
         (to_last || (has_bounds && records.back().start >= month->end));
}

}  // namespace daymark::usage
