// Builds the map of a geofence, or of a plan for its beacons.
#pragma once

#include "daymark/locate/fence.h"
#include "daymark/report/map.h"

namespace daymark::report {

/// Shows the discs of the first alternative, and shades the area that the required number of them
/// allow.
[[nodiscard]] MapScene scene_of_fence(const locate::CompiledFence& fence,
                                      const locate::FenceTask& task);

/// Shows one disc for each planned beacon location, and shades the area that any of them covers.
[[nodiscard]] MapScene scene_of_plan(const locate::FencePlan& plan, const locate::FenceTask& task);

}  // namespace daymark::report
