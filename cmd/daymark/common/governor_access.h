// The options of every command that talks to one GPU's governor.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/base/failure.h"
#include "daymark/evidence/tpm/tpm_verdict.h"

namespace daymark::cli {

/// Selects a governor by its socket, or by a GPU of the local installation.
struct GovernorAccess {
  std::string socket;
  std::string chip;  ///< Name, serial number or chip ID prefix.
};

/// Adds --governor.
CLI::Option* add_governor_socket(CLI::App& command, std::string& socket);

/// Adds --governor and --gpu. Returns --governor.
CLI::Option* add_governor_options(CLI::App& command, GovernorAccess& access);

/// Returns the governor's socket. Without either option, the installation must have exactly one
/// GPU. Errors: errc::usage_wrong, listing the GPUs to choose from.
[[nodiscard]] Outcome<std::string> socket_of(const GovernorAccess& access);

/// The files that a verifier of TPM statements trusts. Its functions are in gpu/attest.cc.
struct TpmTrust {
  std::string enrolment;    ///< The maker's record of the TPM.
  std::string maker;        ///< The maker's public key.
  std::string authorities;  ///< CA certificates for endorsement certificates (PEM).
};

/// Adds --tpm-document, --maker and --tpm-authorities. Returns --tpm-document.
CLI::Option* add_tpm_trust(CLI::App& command, TpmTrust& trust);

/// Requests an attestation with a fresh nonce from the governor at `socket`, and verifies it.
[[nodiscard]] Outcome<evidence::TpmVerdict> fetch_tpm_verdict(const std::string& socket,
                                                              const TpmTrust& trust,
                                                              UnixMillis as_of);

}  // namespace daymark::cli
