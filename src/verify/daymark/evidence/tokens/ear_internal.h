// What the readers of attestation results share, in JSON and in CBOR.
#pragma once

#include <array>

#include "daymark/evidence/tokens/ear_reader.h"

namespace daymark::evidence {

/// The maximum number of submodules in one result.
inline constexpr std::size_t ear_submodules_max = 256;

/// The claims of a vector, in the order of their CBOR labels, 0 to 7 (AR4SI §2.3).
inline constexpr std::array<std::string_view, 8> trust_claim_names{
    "instance-identity", "configuration",  "executables",    "file-system",
    "hardware",          "runtime-opaque", "storage-opaque", "sourced-data"};

/// The tier with this number; nothing if there is none.
[[nodiscard]] std::optional<TrustTier> tier_of_number(std::int64_t number);

/// Whether a claim of a vector can have this value.
[[nodiscard]] bool is_trust_value(std::int64_t value);

/// Errors: errc::ear_claims for a time before 1970 or after the year 9999.
[[nodiscard]] Result<UnixMillis> ear_time(std::int64_t seconds);

/// A status may not be better than the worst claim. Errors: errc::ear_status.
[[nodiscard]] Result<void> check_ear_status(const EarSubmodule& submodule);

/// Whether the CBOR has a claim that only attestation results have.
[[nodiscard]] bool is_ear(const CborTree& claims);

}  // namespace daymark::evidence
