// The user's policy for evidence, a small JSON file that restricts which genuine devices are
// allowed.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/result.h"

namespace daymark::evidence {

/// Largest policy file.
inline constexpr std::size_t policy_size_max = 64UL << 10;

/// A value that a PCR may have.
struct AllowedPcr {
  std::uint16_t hash = 0;  ///< TPM_ALG_ID
  unsigned pcr = 0;
  std::vector<Byte> value;
};

/// Intel's TCB statuses that a policy can accept, from best to worst.
inline constexpr std::array<std::string_view, 6> tcb_statuses{"UpToDate",
                                                              "SWHardeningNeeded",
                                                              "ConfigurationNeeded",
                                                              "ConfigurationAndSWHardeningNeeded",
                                                              "OutOfDate",
                                                              "OutOfDateConfigurationNeeded"};

/// An approved image of a confidential VM.
struct VmImage {
  std::string name;
  /// In lower-case hexadecimal. One that is left out must be zero, except "rtmr3".
  std::map<std::string, std::string> measurements;
};

/// The members are described in docs/spec/confidential-vms.md.
struct VmPolicy {
  std::vector<VmImage> images;
  std::vector<std::string> tcb_accepted;
  unsigned min_tcb_evaluation = 0;
  std::map<std::string, unsigned> snp_min_tcb;
  std::optional<unsigned> snp_vmpl;
  bool snp_alias_check = false;
};

/// A list that is empty allows everything. Texts are compared without regard to case, '_' and '-'.
struct EvidencePolicy {
  /// The device certificate's common name or its first words: "GH100", "GB100 A01", "LS10".
  std::vector<std::string> models;
  std::vector<std::string> drivers;
  std::vector<std::string> vbios;
  /// "single GPU", "multi GPU", "protected PCIe".
  std::vector<std::string> modes;
  /// The checks that must pass: "freshness", "firmware identity", "revocation", "known", "issuer",
  /// "event log".
  std::vector<std::string> demand;
  /// Values that a TPM's PCR may have; each PCR that is listed must be quoted.
  std::vector<AllowedPcr> pcrs;
  /// Firmware versions of TPMs, 16 hex digits as a TPM states them.
  std::vector<std::string> tpm_firmware;
  /// Issuers of TPMs' endorsement certificates, as RFC 2253 writes them. An issuer
  /// counts where it leads to an authority that was given.
  std::vector<std::string> ek_issuers;
  /// SHA-256 of each certificate (DER) that may be on hold.
  std::vector<Digest> hold_accepted;
  VmPolicy vm = {};
};

/// One JSON object with these members and no other, each optional:
/// {"models": […], "drivers": […], "vbios": […], "modes": […], "demand": […],
///  "hold_accepted": [64 hex digits, …], "pcrs": ["SHA256:7:<hex>", …], "tpm_firmware": […],
///  "ek_issuers": […]}, and those of VmPolicy.
/// Errors: errc::policy_form with the member or value that is not understood and what would be,
/// errc::json_malformed; each about `file`.
[[nodiscard]] Outcome<EvidencePolicy> read_policy(std::string_view text, std::string file = {});

/// Like read_policy, but the errors have no detail.
[[nodiscard]] Result<EvidencePolicy> parse_policy(std::string_view text);

}  // namespace daymark::evidence
