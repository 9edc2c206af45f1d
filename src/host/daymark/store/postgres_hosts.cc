#include <algorithm>
#include <memory>
#include <ranges>

#include "daymark/store/libpq_internal.h"
#include "daymark/store/postgres_hosts_internal.h"

namespace daymark::store::internal {

namespace {

/// libpq uses this port, and not PGPORT, for an empty item in a list of ports.
constexpr const char* default_postgres_port = "5432";

ConnectionParameters parameters_of(const PostgresUrl& url) {
  const Libpq& pq = libpq();
  const std::unique_ptr<PQconninfoOption, decltype(pq.PQconninfoFree)> options(
      pq.PQconninfoParse(url.secret_text().c_str(), nullptr), pq.PQconninfoFree);
  ConnectionParameters out;
  for (const auto* one = options.get(); one != nullptr && one->keyword != nullptr; ++one) {
    if (one->val != nullptr && *one->val != '\0') out[one->keyword] = one->val;
  }
  return out;
}

std::vector<std::string> list_in(const ConnectionParameters& parameters, const char* keyword) {
  std::vector<std::string> out;
  const auto found = parameters.find(keyword);
  if (found == parameters.end()) return out;
  for (const auto item : std::views::split(found->second, ','))
    out.emplace_back(item.begin(), item.end());
  return out;
}

}  // namespace

std::vector<ConnectionParameters> parameters_by_host(const PostgresUrl& url) {
  const ConnectionParameters all = parameters_of(url);
  const std::vector<std::string> hosts = list_in(all, "host");
  const std::vector<std::string> addresses = list_in(all, "hostaddr");
  const std::vector<std::string> ports = list_in(all, "port");
  const std::size_t count = std::max(hosts.size(), addresses.size());
  const auto fits = [&](const auto& list) { return list.empty() || list.size() == count; };
  if (count < 2 || !fits(hosts) || !fits(addresses) || (ports.size() != 1 && !fits(ports))) {
    return {all};
  }
  std::vector<ConnectionParameters> out(count, all);
  for (std::size_t i = 0; i < count; ++i) {
    if (!hosts.empty()) out[i]["host"] = hosts[i];
    if (!addresses.empty()) out[i]["hostaddr"] = addresses[i];
    if (ports.size() == count) out[i]["port"] = ports[i].empty() ? default_postgres_port : ports[i];
  }
  return out;
}

}  // namespace daymark::store::internal
