// What the authority knows about a GPU in addition to its enrolment: its name and its restrictions.
#pragma once

#include <optional>
#include <string>

#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/authority/protocol/gate_opening.h"
#include "daymark/base/units.h"

namespace daymark::authority {

/// A logged suspension that has been neither lifted nor reached its end.
struct SuspensionSpan {
  UnixMillis from;
  UnixMillis until;
  /// Set if `until` is when the yearly limit should be reached. A GPU counts only from when it sees
  /// the start, so one that was switched off may serve until this time.
  std::optional<UnixMillis> latest_end = {};
};

struct ChipDetails {
  std::string host;  ///< Self-reported by the host, like `name`. Both are empty until it reports.
  std::string name;
  std::optional<SuspensionSpan> suspension;
  std::string denial;  ///< The name of a CaseState, or empty if the GPU has no case.
  std::optional<DenialTerms> denial_terms;      ///< Set while the case is in the state `denied`.
  std::optional<SuspensionSpan> denial_period;  ///< Under the third edition, when it stops the GPU.
  GateOpenings gate_openings;                   ///< Those on the GPU's host, which may be over.
};

}  // namespace daymark::authority
