// A vLLM server, looked at from outside. Reads alone.
#pragma once

#include "daymark/audit/serving/local_servers.h"
#include "daymark/audit/serving/report.h"
#include "daymark/audit/serving/server_client.h"

namespace daymark::serving {

/// Version, models, whether it asks for a key, and what it lets everybody do. `here` as for
/// look_at_triton. Ends with the first question that is not answered in time: then `problem` says
/// so.
[[nodiscard]] ServerReport look_at_vllm(const ServerClient& door, const LocalServer* here);

}  // namespace daymark::serving
