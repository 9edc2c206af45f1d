// Facts from a verified bundle that its verdict gives only as prose.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/base/level.h"
#include "daymark/base/phrase.h"
#include "daymark/bundle/verify.h"
#include "daymark/locate/gpu/observation.h"
#include "daymark/order/charter/check.h"

namespace daymark::dossier::internal {

struct BundleFacts {
  ChipId chip;
  std::string serial;
  Level level = Level::declared;  ///< The level of the GPU's attestation, at most L1.
  std::string orders;             ///< For example, "enrol, 2 × suspend".
  /// The fleets that have owned the GPU, with owner and date, joined by arrows.
  std::string holders;
  // The next six members describe the GPU's current charter.
  std::string charter_name;
  std::string quorum;        ///< The groups that can suspend it, such as "owner + regulator-a, …".
  std::string fence_quorum;  ///< The groups that can sign licences, and so set a geofence.
  std::string beacons;       ///< For example, "tokyo (operator-a), …".
  std::vector<order::CharterFinding> unfair;
  std::vector<Translated> outside_control;
  locate::Observation observation;
  bool has_report = false;  ///< The bundle includes a device report.
};

/// `bytes` must already have been verified, so the errors of the parsers cannot occur.
[[nodiscard]] Outcome<BundleFacts> facts_of_bundle(ByteView bytes,
                                                   const bundle::BundleVerdict& verdict);

}  // namespace daymark::dossier::internal
