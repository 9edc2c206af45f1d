// What stands in a bundle that was verified, for questions that its statements put in words only.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/base/level.h"
#include "daymark/bundle/verify.h"
#include "daymark/locate/verdict.h"
#include "daymark/order/check.h"

namespace daymark::dossier::internal {

struct BundleFacts {
  ChipId chip;
  std::string serial;
  Level level = Level::declared;  ///< of the chip's attestation, as a bundle shows it
  std::string orders;             ///< "enrol, 2 × suspend"
  /// "Example fleet (2026-03-01)", with an arrow to each that took it over.
  std::string holders;
  // Of the charter that the chip holds.
  std::string charter_name;
  std::string quorum;        ///< who can suspend: "owner + regulator-a, …"
  std::string fence_quorum;  ///< who can sign licences, and so set a fence
  std::string beacons;       ///< "tokyo (operator-a), …"
  std::vector<order::CharterFinding> unfair;
  std::uint32_t faults = 0;
  /// Age counts from the newest of them.
  std::vector<locate::Measurement> timings;
  UnixMillis timed;                   ///< the newest of them
  bool has_placeless_beacon = false;  ///< whose round trips are not among them
  bool has_report = false;            ///< of an accelerator beside it

  /// "≤ 427 km from 1.3403,103.7059"
  [[nodiscard]] std::string nearest() const;
};

/// `bytes` were found consistent. Errors: those of the parsers, which then can't occur.
[[nodiscard]] Outcome<BundleFacts> facts_of_bundle(ByteView bytes,
                                                   const bundle::BundleVerdict& verdict);

}  // namespace daymark::dossier::internal
