#include "daymark/audit/serving/inspect.h"

#include <algorithm>

#include "daymark/audit/serving/errors.h"
#include "daymark/audit/serving/triton.h"
#include "daymark/audit/serving/vllm.h"
#include "daymark/net/url.h"

namespace daymark::serving {

namespace {

ServerReport inspect_server(ServerKind kind, const ServerClient& client, const LocalServer* local) {
  return kind == ServerKind::triton ? inspect_triton(client, local) : inspect_vllm(client, local);
}

/// Returns the local process that serves the URL, or null if there is none.
const LocalServer* process_behind(const NamedServer& server, std::span<const LocalServer> local) {
  const auto url = net::parse_url(server.client.url);
  if (!url || !net::is_loopback(*url)) return nullptr;
  const auto found = std::ranges::find_if(local, [&](const LocalServer& one) {
    return !one.url.empty() && one.command.kind == server.kind && one.command.port == url->port;
  });
  return found == local.end() ? nullptr : &*found;
}

ServerReport unreachable_report(const LocalServer& server) {
  ServerReport out{server.command.kind, "", server.process, ""};
  out.problem = Failure(errc::serving_unasked, std::string(name_of(server.command.kind)));
  return out;
}

}  // namespace

std::vector<ServerReport> inspect_named(std::span<const NamedServer> servers,
                                        std::span<const LocalServer> local) {
  std::vector<ServerReport> out;
  out.reserve(servers.size());
  for (const NamedServer& one : servers)
    out.push_back(inspect_server(one.kind, one.client, process_behind(one, local)));
  return out;
}

std::vector<ServerReport> inspect_local(
    std::span<const LocalServer> local,
    const std::function<ServerClient(const std::string& url)>& connect) {
  std::vector<ServerReport> out;
  out.reserve(local.size());
  for (const LocalServer& one : local) {
    out.push_back(one.url.empty() ? unreachable_report(one)
                                  : inspect_server(one.command.kind, connect(one.url), &one));
  }
  return out;
}

}  // namespace daymark::serving
