// Parses the JSON or CBOR claims of third-party attestation results (EAR, draft-ietf-rats-ear) with
// AR4SI vectors. It verifies no signatures.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/evidence/tokens/cbor_tree.h"

namespace daymark::evidence {

/// Veraison's profile, which to_ear writes unless told otherwise.
inline constexpr std::string_view ear_profile = "tag:github.com,2023:veraison/ear";
/// The profile of draft-ietf-rats-ear-04.
inline constexpr std::string_view ear_draft_profile = "tag:ietf.org,2026:rats/ear#04";

/// Whether results of this profile are read: those two, that of draft 03, and that of Confidential
/// Containers' Trustee.
[[nodiscard]] bool is_ear_profile(std::string_view profile);

/// The four tiers of AR4SI, worst last.
enum class TrustTier : std::uint8_t { none = 0, affirming = 2, warning = 32, contraindicated = 96 };

[[nodiscard]] std::string_view name_of(TrustTier tier);

/// The tier of one claim of a vector (AR4SI §2.3.2): -1 to 1 none, to 31 and from -32 affirming, to
/// 95 and from -96 warning, the rest contraindicated. `value` is between -128 and 127.
[[nodiscard]] TrustTier tier_of(std::int64_t value);

struct TrustClaim {
  /// "instance-identity", "executables" and so on.
  std::string_view name;
  std::int64_t value = 0;
};

struct EarSubmodule {
  std::string name;
  TrustTier status = TrustTier::none;
  std::vector<TrustClaim> vector;
  /// The policies' names, with ", " between them.
  std::string policy;
  /// A token or a result inside the result, which is not judged: its status is none.
  bool nested = false;
};

struct Ear {
  UnixMillis issued_at;
  std::optional<UnixMillis> expires;
  std::string developer;
  std::string build;
  /// As the result states it: text of JSON, or hexadecimal of CBOR's bytes.
  std::string nonce;
  std::vector<EarSubmodule> submodules;
  std::string profile;
};

/// One JSON object, with the claims as Veraison spells them ("ear.status") or as the draft does
/// ("ear_status"), whichever profile it has; a mixture is refused.
/// Errors: errc::jwt_json; errc::token_profile; errc::ear_claims; errc::ear_status where a status
/// is better than the worst claim of its vector.
[[nodiscard]] Result<Ear> read_ear_json(std::string_view claims);

/// Labels of CWT. The same errors, with offsets.
[[nodiscard]] Result<Ear> read_ear_cbor(const CborTree& claims);

/// The worst status of all submodules.
[[nodiscard]] TrustTier worst_status(const Ear& ear);

}  // namespace daymark::evidence
