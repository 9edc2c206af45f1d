// Verdicts on evidence as findings.
#pragma once

#include "daymark/dossier/scene_internal.h"
#include "daymark/evidence/verdict.h"

namespace daymark::dossier::internal {

/// What an accelerator's report says to the questions of its genuineness and firmware.
void tally_device(const evidence::EvidenceVerdict& verdict, Tally& tally);

/// What the comparison with reference values says about a device.
[[nodiscard]] Bearing bearing_of_known(const evidence::Answer& known);

/// "GH100 A01 GSP BROM, driver 550.90.07, VBIOS 96.00.9F.00.01"; empty where no device is known.
[[nodiscard]] std::string words_of(const evidence::EvidenceVerdict& verdict);

}  // namespace daymark::dossier::internal
