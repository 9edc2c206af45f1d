// Limits the findings of one file to what the history of each GPU still supports.
#pragma once

#include "daymark/dossier/exhibit.h"
#include "daymark/evidence/device_history.h"

namespace daymark::dossier::internal {

/// A finding stays listed when it no longer counts, and its reason says why.
void apply_history(const evidence::DeviceHistory& history, Exhibit& exhibit);

/// Applies a location that speaks against a device to the serial that its key signed for later,
/// too.
void follow_relabelled_keys(const evidence::DeviceHistory& history, Exhibit& exhibit);

}  // namespace daymark::dossier::internal
