// A Triton Inference Server, looked at from outside. Reads alone.
#pragma once

#include "daymark/audit/serving/local_servers.h"
#include "daymark/audit/serving/report.h"
#include "daymark/audit/serving/server_client.h"

namespace daymark::serving {

/// Version, models with their backends, and what answers without a key. `here`: how it was started,
/// where it runs on this machine; else null. Ends with the first question that is not answered in
/// time: then `problem` says so.
[[nodiscard]] ServerReport look_at_triton(const ServerClient& door, const LocalServer* here);

}  // namespace daymark::serving
