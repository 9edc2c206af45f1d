// Compares the GPUs that signed a usage proof with the GPUs that the verifier trusts.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/basis.h"
#include "daymark/usage/disclosure/disclosure.h"

namespace daymark::usage {

struct SignerComparison {
  bool all_trusted = false;  ///< Every GPU that signed is in the trusted list.
  std::vector<std::string>
      missing;  ///< Trusted chip IDs that are not in the proof, in hexadecimal.
};

[[nodiscard]] SignerComparison compare_signers(const UsageProof& proof,
                                               std::span<const ChipId> trusted);

/// What the proof shows about each GPU that signed it or is missing from it. Usage is at best
/// "reported", because the host's software holds the GPU's key and does the counting. `statement`
/// must have been made from `proof`.
[[nodiscard]] evidence::Basis basis_of(const UsageProof& proof, const Statement& statement,
                                       const SignerComparison& signers);

/// For each job with a label, whether its program, user, account and partition are signed.
using SignedLabels = std::map<JobId, bool>;

/// Covers the jobs that used this GPU in `month`, or at any time if that is empty.
[[nodiscard]] SignedLabels signed_labels(const ProvenRecords& chip, const JobLabels& labels,
                                         const std::string& month);

[[nodiscard]] std::size_t count_unsigned(const SignedLabels& jobs);

/// Lists the signers. The last line begins with "verified" if they are all trusted, and otherwise
/// with "consistent".
[[nodiscard]] std::string verification_text(const UsageProof& proof, const Statement& statement,
                                            const SignerComparison& signers);

}  // namespace daymark::usage
