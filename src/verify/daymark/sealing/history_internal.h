// The facts in a chip's verified history that a release decision needs.
#pragma once

#include <vector>

#include "daymark/base/failure.h"
#include "daymark/crypto/ports.h"
#include "daymark/governor/documents.h"
#include "daymark/locate/verdict.h"

namespace daymark::sealing::internal {

struct HistoryQuestion {
  Digest charter{};      ///< The fingerprint that the owner trusts.
  ByteView attestation;  ///< The history must end with this attestation.
  const governor::Attestation& claims;
  UnixMillis now;
};

struct ChipHistory {
  bool trial = false;
  crypto::PublicKey maker;  ///< According to the charter in force.
  std::uint32_t faults = 0;
  std::vector<locate::Measurement> round_trips;
  UnixMillis licensed_until;  ///< From the newest leaf; 0 if there is none or it is a denial.
};

/// Verifies and reads a bundle. Errors, with the subject "policy.charter": those of verify_bundle;
/// errc::release_history if the bundle ends with another attestation.
[[nodiscard]] Outcome<ChipHistory> read_history(ByteView bundle, const HistoryQuestion& question);

}  // namespace daymark::sealing::internal
