// Requests attestations and firmware statements from a governor, and verifies them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/evidence/governor/governor_eat.h"
#include "daymark/evidence/tpm/tpm_verdict.h"
#include "daymark/governor/image_client.h"

namespace daymark::agent {

/// Returns the chip's attestation token (EAT) bundled with the evidence that it names. If
/// `tpm_name` is not empty, evidence from the host's TPM is added under that name. Errors: those of
/// the governor and of SubmoduleSet::add.
[[nodiscard]] Outcome<std::vector<Byte>> attest_with_submodules(
    const governor::Transport& transport, const Digest& nonce, evidence::SubmoduleSet submodules,
    const std::string& tpm_name);

/// Returns an attestation that is bound to the host's TPM. Errors: those of tpm::ask_attested.
[[nodiscard]] Outcome<std::vector<Byte>> attest_with_tpm(const governor::Transport& transport,
                                                         const Digest& nonce);

/// Requests a TPM-bound attestation for a fresh nonce and verifies it. `trust.chip` and
/// `trust.nonce` are filled in here. Errors: those of the governor.
[[nodiscard]] Outcome<evidence::TpmVerdict> verify_tpm_binding(const governor::Transport& transport,
                                                               evidence::TpmJudgeOptions trust,
                                                               Random& random);

/// True if `certificate` chains to the maker's `root` and names the identity and the first stage in
/// `claim`. Both are in PEM format.
[[nodiscard]] bool is_certified(const governor::ImageClaim& claim, std::string_view certificate,
                                std::string_view root, UnixMillis now);

}  // namespace daymark::agent
