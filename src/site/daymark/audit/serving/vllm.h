// Audits a vLLM server with read-only HTTP requests.
#pragma once

#include "daymark/audit/serving/local_servers.h"
#include "daymark/audit/serving/report.h"
#include "daymark/audit/serving/server_client.h"

namespace daymark::serving {

/// Reports the version, the models, whether an API key is required, and the endpoints that anyone
/// can use. `local` is the server's process if it runs on this machine, and null otherwise. The
/// audit stops at the first timeout and sets `problem`.
[[nodiscard]] ServerReport inspect_vllm(const ServerClient& client, const LocalServer* local);

// Names from version 0.2.

[[nodiscard]] inline ServerReport look_at_vllm(const ServerClient& client,
                                               const LocalServer* local) {
  return inspect_vllm(client, local);
}

}  // namespace daymark::serving
