#include "daymark/audit/serving/local_servers.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/audit/host_processes_internal.h"

namespace daymark::serving {

namespace {

constexpr std::size_t arguments_max = 1UL << 20;

std::string loopback_url(const audit::ListeningPlace& place) {
  const bool is_v6 = place.address.starts_with('[');
  const bool is_loopback = place.address.starts_with("127.") || place.address == "[::1]";
  if (!place.is_every && !is_loopback) return {};
  const std::string_view every = is_v6 ? "[::1]" : "127.0.0.1";
  return fmt::format("http://{}:{}", place.is_every ? every : place.address, place.port);
}

void add_places(const audit::RunningProcess& process, LocalServer& out) {
  for (const audit::ListeningPlace& place : process.places) {
    const bool is_for_metrics = place.port != 0 && place.port == out.command.metrics_port;
    out.has_metrics = out.has_metrics || is_for_metrics;
    if (place.port != out.command.port) continue;
    out.is_everywhere = out.is_everywhere || place.is_every;
    if (out.url.empty()) out.url = loopback_url(place);
  }
}

}  // namespace

std::vector<LocalServer> find_servers(const std::string& root) {
  const audit::RootReader reader(root);
  const std::string own_network = reader.link("/proc/self/ns/net");
  std::vector<LocalServer> out;
  for (const auto& [name, id] : audit::read_process_ids(reader)) {
    const auto arguments = reader.bytes(fmt::format("/proc/{}/cmdline", id), arguments_max);
    if (!arguments) continue;
    const auto command = parse_server_command(name, text_of(*arguments));
    if (!command) continue;
    out.push_back({id, *command, false, "", false});
    add_places(audit::read_process(reader, id), out.back());
    // Another network namespace has its own loopback interface.
    if (reader.link(fmt::format("/proc/{}/ns/net", id)) != own_network) out.back().url.clear();
  }
  return out;
}

}  // namespace daymark::serving
