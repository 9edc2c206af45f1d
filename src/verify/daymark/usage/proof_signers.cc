#include "daymark/usage/proof_signers.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"

namespace daymark::usage {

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
  if (columns.by_user || columns.by_account || columns.by_partition) {
    out +=
        "Users, accounts and partitions are not signed: the sender could have changed them. Job "
        "names and hours are signed.\n";
  }
  if (!signers.all_trusted) {
    return out +
           "consistent: the records match the signatures, but the file can't prove whose GPUs "
           "signed them. Pass the chip IDs that you trust with --chip.";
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
