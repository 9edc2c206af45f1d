#include "daymark/usage/disclosure/proof_signers.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"

namespace daymark::usage {

namespace {

std::string signed_labels_text(const UsageProof& proof, const std::string& month) {
  SignedLabels jobs;
  for (const ProvenRecords& chip : proof.chips)
    jobs.merge(signed_labels(chip, proof.labels, month));
  const std::size_t count = count_unsigned(jobs);
  if (count == 0) return "Hours, job names, programs, users, accounts and partitions are signed.\n";
  return fmt::format(
      "Programs, users, accounts and partitions are not signed for {} of {} jobs: the sender "
      "could have changed them. Job names and hours are signed.\n",
      count, jobs.size());
}

}  // namespace

SignerComparison compare_signers(const UsageProof& proof, std::span<const ChipId> trusted) {
  std::set<std::string> ids;
  for (const ChipId& id : trusted)
    ids.insert(to_hex(id.view()));
  std::size_t found = 0;
  for (const ProvenRecords& chip : proof.chips)
    found += ids.erase(to_hex(chip.id.view()));
  return {found == proof.chips.size(), {ids.begin(), ids.end()}};
}

evidence::Basis basis_of(const UsageProof& proof, const Statement& statement,
                         const SignerComparison& signers) {
  using evidence::Basis;
  Basis out = Basis::not_shown().repeated(signers.missing.size());
  for (std::size_t i = 0; i < proof.chips.size(); ++i) {
    const Basis one =
        Basis::reported(evidence::Source::host, proof.chips[i].level, proof.chips[i].as_of);
    if (statement.chips[i].up_to) {
      out += Basis::not_shown();
    } else {
      out += signers.all_trusted ? one : one.untrusted();
    }
  }
  return out;
}

SignedLabels signed_labels(const ProvenRecords& chip, const JobLabels& labels,
                           const std::string& month) {
  const std::optional<Month> period = month_named(month);
  SignedLabels out;
  for (const ledger::UsageRecord& record : chip.chip.records) {
    const bool is_job = !is_refusal(record) && !is_opening(record);
    if (!is_job || (period && !period->holds(record.start))) continue;
    const auto label = labels.find(record.job);
    if (label != labels.end() && !out.contains(record.job))
      out[record.job] = is_bound(label->second);
  }
  return out;
}

std::size_t count_unsigned(const SignedLabels& jobs) {
  return static_cast<std::size_t>(
      std::ranges::count(jobs, false, &SignedLabels::value_type::second));
}

std::string verification_text(const UsageProof& proof, const Statement& statement,
                              const SignerComparison& signers) {
  std::string out;
  for (const ProvenRecords& chip : proof.chips) {
    out += fmt::format("{} is {}, and signed at level L{} at {} or later.\n", chip.chip.name,
                       to_hex(chip.id.view()), static_cast<unsigned>(chip.level),
                       to_rfc3339(chip.as_of));
  }
  for (const std::string& id : signers.missing)
    out += fmt::format("{} is not in this proof.\n", id);
  const StatementOptions& columns = statement.options;
  if (columns.by_user || columns.by_account || columns.by_partition || columns.by_program) {
    out += signed_labels_text(proof, columns.month);
  }
  if (!signers.all_trusted) {
    return out +
           "consistent: the records match the signatures, but the file can't prove whose GPUs "
           "signed them. Pass the chip IDs that you trust with --trust-gpu.";
  }
  out += "verified";
  if (!signers.missing.empty()) {
    out += fmt::format(" for {} of the {} GPUs that you named", proof.chips.size(),
                       proof.chips.size() + signers.missing.size());
  }
  std::optional<UnixMillis> up_to;
  for (const ChipCoverage& chip : statement.chips)
    if (chip.up_to) up_to = std::min(*chip.up_to, up_to.value_or(*chip.up_to));
  return up_to ? out + " up to " + to_rfc3339(*up_to) : out;
}

}  // namespace daymark::usage
