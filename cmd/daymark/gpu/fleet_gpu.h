// What `daymark gpu why` prints about a GPU on another host, from the authority's record of it.
#pragma once

#include "status/gpu_view.h"

namespace daymark::cli {

/// `record` is the response to GET /chips/ID. Fields that are missing or malformed are left out.
[[nodiscard]] GpuView fleet_gpu_view(const nlohmann::json& record, UnixMillis now,
                                     Language language);

}  // namespace daymark::cli
