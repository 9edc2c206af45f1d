// Helpers for reading PCR values from files.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "daymark/evidence/tpm/tpm_quote.h"

namespace daymark::evidence {

/// Whether the first byte that is no white space opens a JSON object.
[[nodiscard]] bool begins_json(ByteView content);

/// A bank's algorithm by its name, "SHA256", "sha256" or "SHA-256"; 0 for others.
[[nodiscard]] std::uint16_t bank_of_name(std::string_view name);

/// Assigns unnumbered values to PCRs: either to all PCRs of the quote's only bank, or to the
/// selected ones, bank by bank. Errors: errc::pcr_values_count, errc::pcr_values_form, those of
/// parse_tpms_attest.
[[nodiscard]] Result<PcrBanks> number_pcr_values(std::span<const std::vector<Byte>> values,
                                                 ByteView attest);

}  // namespace daymark::evidence
