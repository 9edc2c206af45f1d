#include "daymark/audit/serving/local_servers.h"

#include <filesystem>

#include <fmt/format.h>

#include "daymark/audit/host_processes_internal.h"

namespace daymark::serving {

namespace {

std::string loopback_url(const audit::ListeningAddress& listener) {
  const bool is_v6 = listener.address.starts_with('[');
  const bool is_loopback = listener.address.starts_with("127.") || listener.address == "[::1]";
  if (!listener.is_wildcard && !is_loopback) return {};
  const std::string_view loopback = is_v6 ? "[::1]" : "127.0.0.1";
  return fmt::format("http://{}:{}", listener.is_wildcard ? loopback : listener.address,
                     listener.port);
}

void add_listeners(const std::vector<audit::ListeningAddress>& listeners, LocalServer& out) {
  for (const audit::ListeningAddress& listener : listeners) {
    const bool is_for_metrics = listener.port != 0 && listener.port == out.command.metrics_port;
    out.has_metrics = out.has_metrics || is_for_metrics;
    if (listener.port != out.command.port) continue;
    out.is_everywhere = out.is_everywhere || listener.is_wildcard;
    if (out.url.empty()) out.url = loopback_url(listener);
  }
}

}  // namespace

std::vector<LocalServer> find_servers(const std::string& root) {
  const os::ProcFs proc(root + "/proc");
  std::error_code ignored;
  const std::string own_network =
      std::filesystem::read_symlink(root + "/proc/self/ns/net", ignored);
  std::vector<LocalServer> out;
  for (const auto& [name, pid] : audit::processes_by_name(proc)) {
    const auto arguments = proc.read(pid, "cmdline");
    const auto command = arguments ? parse_server_command(name, *arguments) : std::nullopt;
    if (!command) continue;
    out.push_back({std::to_string(pid), *command, false, "", false});
    add_listeners(audit::listening_addresses(proc, pid), out.back());
    // Another network namespace has its own loopback interface.
    if (proc.link(pid, "ns/net") != own_network) out.back().url.clear();
  }
  return out;
}

}  // namespace daymark::serving
