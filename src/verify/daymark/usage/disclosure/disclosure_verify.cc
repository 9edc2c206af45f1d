#include <algorithm>
#include <set>

#include "daymark/governor/documents.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure/disclosure.h"
#include "daymark/usage/disclosure/disclosure_format_internal.h"
#include "daymark/usage/disclosure/disclosure_parts_internal.h"
#include "daymark/usage/statement_tally_internal.h"

namespace daymark::usage {

namespace {

constexpr std::size_t proof_chips_max = 4096;
constexpr std::size_t proof_labels_max = std::size_t{1} << 24U;
constexpr std::size_t proof_text_max = 4096;

Result<ProvenRecords> read_chip(cbor::Reader& in) {
  ProvenRecords out;
  DAYMARK_CHECK(in.enter_array_of(4));
  DAYMARK_TRY(out.chip.name, in.read_text(proof_text_max));
  crypto::PublicKey key;
  DAYMARK_TRY(key.bytes, in.read_array_of_bytes<sizeof key.bytes>());
  out.id = crypto::chip_id(key);
  DAYMARK_TRY(const ByteView message, in.read_bytes(1, governor::document_size_max));
  governor::DocumentScratch scratch{};
  DAYMARK_TRY(const governor::Attestation attested,
              governor::verify_attestation(message, key, scratch));
  out.chip.ledger = attested.ledger;
  // Any key can claim any level, and nothing in the file backs more than a host's signature.
  out.level = std::min(attested.level, Level::host_signed);
  out.as_of = attested.clock.earliest;
  if (attested.standing != governor::Standing::released) out.chip.in_fleet_at = out.as_of;
  DAYMARK_TRY(const ByteView parts, in.read_bytes(0, usage_proof_max));
  DAYMARK_TRY(internal::LedgerParts ledger, internal::read_ledger_parts(parts, out.id));
  DAYMARK_TRY(const ledger::Head head, internal::head_of_parts(ledger));
  if (head != attested.ledger) return fail(errc::ledger_not_counted);
  for (const internal::HiddenTree& tree : ledger.hidden)
    out.hidden.push_back({tree.shown, tree.head.size.value});
  out.chip.records = std::move(ledger.records);
  return out;
}

Result<void> read_label(cbor::Reader& in, JobLabels& out) {
  DAYMARK_CHECK(in.enter_array_of(6));
  JobId job;
  DAYMARK_TRY(job.bytes, in.read_array_of_bytes<JobId::size>());
  JobLabel label;
  DAYMARK_TRY(label.salt, in.read_array_of_bytes<sizeof label.salt>());
  for (std::string* const text : {&label.name, &label.user, &label.account, &label.partition}) {
    DAYMARK_TRY(*text, in.read_text(proof_text_max));
  }
  // A label may disclose the owner of a job and withhold its name.
  if (!label.name.empty() && job_id(label) != job) return fail(errc::usage_proof_form);
  out.insert_or_assign(job, std::move(label));
  return ok();
}

/// Moves each extension into the label that it belongs to, and verifies the bound labels.
Result<void> merge_extensions(JobLabels& labels) {
  for (auto& [job, label] : labels) {
    const auto found = labels.find(internal::extension_id(job));
    if (found == labels.end() || found->first == job) continue;
    label.program = found->second.user;
    if (found->second.salt != ByteArray<16>{}) label.seed = found->second.salt;
    labels.erase(found);
    if (label.seed && !is_bound(label)) return fail(errc::usage_proof_form);
  }
  return ok();
}

ChipCoverage coverage_of_proven(const ProvenRecords& proven, const std::optional<Month>& month) {
  const auto counts = [&](const ledger::UsageRecord& record) {
    return !month || month->holds(record.start);
  };
  ChipCoverage out;
  out.name = proven.chip.name;
  out.counted = proven.chip.ledger.size.value;
  out.kept = static_cast<std::uint64_t>(std::ranges::count_if(proven.chip.records, counts));
  out.totals = proven.chip.ledger.totals;
  out.is_proven = true;
  out.is_complete = proven.is_complete(month);
  if (month && proven.covered_until() < month->end) out.up_to = proven.covered_until();
  if (!out.is_complete) return out;
  const bool has_first = proven.hidden.empty() || proven.hidden.front().place > 0;
  out.time = internal::divide_time(proven.chip.records,
                                   internal::recorded_range(proven.chip, has_first, month));
  return out;
}

}  // namespace

bool ProvenRecords::is_complete(const std::optional<Month>& month) const {
  return std::ranges::all_of(hidden, [&](const HiddenRecords& span) {
    if (!month) return false;
    const std::vector<ledger::UsageRecord>& shown = chip.records;
    const bool is_after = span.place > 0 && shown[span.place - 1].start >= month->end;
    const bool is_before = span.place < shown.size() && shown[span.place].start < month->begin;
    return is_after || is_before;
  });
}

UnixMillis ProvenRecords::covered_until() const {
  return chip.records.empty() ? as_of : std::max(as_of, chip.records.back().end);
}

Result<UsageProof> verify_usage_proof(ByteView file) {
  cbor::Reader in(file);
  UsageProof out;
  DAYMARK_CHECK(in.enter_array_of(4));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  if (version != internal::proof_version) return fail(errc::usage_proof_form);
  DAYMARK_TRY(out.month, in.read_text(proof_text_max));
  if (!out.month.empty() && !month_named(out.month)) return fail(errc::usage_proof_form);
  DAYMARK_TRY(const std::size_t chips, in.enter_array(proof_chips_max));
  if (chips == 0) return fail(errc::usage_proof_empty);
  std::set<ChipId> seen;
  for (std::size_t i = 0; i < chips; ++i) {
    DAYMARK_TRY(ProvenRecords chip, read_chip(in));
    if (!seen.insert(chip.id).second) return fail(errc::usage_proof_form);
    out.chips.push_back(std::move(chip));
  }
  DAYMARK_TRY(const std::size_t labels, in.enter_array(proof_labels_max));
  for (std::size_t i = 0; i < labels; ++i)
    DAYMARK_CHECK(read_label(in, out.labels));
  DAYMARK_CHECK(in.expect_end());
  DAYMARK_CHECK(merge_extensions(out.labels));
  return out;
}

Result<Statement> state_proof(const UsageProof& proof, const StatementOptions& options) {
  internal::Tally tally(options, proof.labels);
  for (const ProvenRecords& proven : proof.chips)
    DAYMARK_CHECK(tally.add(proven.chip.name, proven.chip.records));
  DAYMARK_TRY(Statement out, std::move(tally).finish());
  const std::optional<Month> month = month_named(options.month);
  for (const ProvenRecords& proven : proof.chips)
    out.chips.push_back(coverage_of_proven(proven, month));
  out.time = internal::total_time(out.chips);
  return out;
}

}  // namespace daymark::usage
