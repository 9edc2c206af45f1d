// The host's side of a release: checks with the chip that a grant is valid now, and recovers the
// data key.
#pragma once

#include "daymark/base/failure.h"
#include "daymark/governor/documents.h"
#include "daymark/sealing/policy.h"
#include "daymark/sealing/release.h"

namespace daymark::sealing {

/// A valid grant with its decrypted data key.
struct OpenedGrant {
  DataKey key{};
  UnixMillis ends;
  Millis life;  ///< The time from the attestation until `ends`.
  ReleasePolicy policy;
};

/// What a grant is checked against.
struct OpeningQuestion {
  const FoundHeader& sealed;
  /// A fresh attestation. The chip's own clock decides whether the grant has expired, and the chip
  /// must still meet the policy.
  const governor::Attestation& claims;
  const crypto::ExchangeSecretKey& secret;  ///< The request's secret key.
};

/// Errors: errc::grant_chip, errc::grant_over, errc::seal_not_opened; those of verify_grant,
/// parse_policy and judge_claims.
[[nodiscard]] Outcome<OpenedGrant> open_grant(const Grant& grant, const OpeningQuestion& question);

}  // namespace daymark::sealing
