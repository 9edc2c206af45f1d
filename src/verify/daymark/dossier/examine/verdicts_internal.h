// Converts evidence verdicts to findings.
#pragma once

#include "daymark/dossier/context_internal.h"
#include "daymark/evidence/verdict.h"

namespace daymark::dossier::internal {

/// Adds the findings of a GPU's report for the checks `genuine` and `firmware`.
void add_device_findings(const evidence::EvidenceVerdict& verdict, FindingMerger& merger);

/// Converts the result of a comparison with reference values.
[[nodiscard]] Bearing bearing_of_known(const evidence::Answer& known);

/// For example, "GH100 A01 GSP BROM, driver 550.90.07, VBIOS 96.00.9F.00.01". It is empty if the
/// device is unknown.
[[nodiscard]] std::string words_of(const evidence::EvidenceVerdict& verdict);

}  // namespace daymark::dossier::internal
