// Decides which model servers to audit, and runs the audit that fits each one.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "daymark/audit/serving/local_servers.h"
#include "daymark/audit/serving/report.h"
#include "daymark/audit/serving/server_client.h"

namespace daymark::serving {

/// A server that the user specified by its URL.
struct NamedServer {
  ServerKind kind{};
  ServerClient client;
};

/// If a URL refers to one of the `local` servers, its report also covers the command line and
/// listening addresses of that process.
[[nodiscard]] std::vector<ServerReport> inspect_named(std::span<const NamedServer> servers,
                                                      std::span<const LocalServer> local);

/// Queries only servers that are reachable on this machine's loopback interface. The others are
/// reported with the problem errc::serving_unasked.
[[nodiscard]] std::vector<ServerReport> inspect_local(
    std::span<const LocalServer> local,
    const std::function<ServerClient(const std::string& url)>& connect);

}  // namespace daymark::serving
