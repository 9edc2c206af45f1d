#include "daymark/store/postgres_url.h"

#include <memory>

#include <fmt/format.h>

#include "daymark/store/errors.h"
#include "daymark/store/libpq_internal.h"

namespace daymark::store {

namespace {

std::string_view option_value(const PQconninfoOption* options, std::string_view keyword) {
  for (; options->keyword != nullptr; ++options) {
    if (options->keyword == keyword && options->val != nullptr) return options->val;
  }
  return {};
}

/// The text up to the next comma, taken off `list`.
std::string_view cut_item(std::string_view& list) {
  const std::string_view out = list.substr(0, list.find(','));
  list.remove_prefix(std::min(list.size(), out.size() + 1));
  return out;
}

/// "a,b" and "1,2" become "a:1,b:2".
std::string hosts_with_ports(std::string_view hosts, std::string_view ports) {
  std::string out;
  while (!hosts.empty()) {
    const std::string_view host = cut_item(hosts);
    const std::string_view port = cut_item(ports);
    out += fmt::format("{}{}{}{}", out.empty() ? "" : ",", host, port.empty() ? "" : ":", port);
  }
  return out;
}

}  // namespace

bool PostgresUrl::is_meant(std::string_view text) {
  return text.starts_with("postgres://") || text.starts_with("postgresql://");
}

Outcome<PostgresUrl> PostgresUrl::parse(std::string text) {
  if (!is_meant(text) || text.contains('\0')) return refuse(errc::store_url, "URL");
  DAYMARK_CHECK(internal::load_libpq());
  const internal::Libpq& pq = internal::libpq();
  // libpq's error message is not used, because it quotes the URL with its password.
  const std::unique_ptr<PQconninfoOption, decltype(pq.PQconninfoFree)> options(
      pq.PQconninfoParse(text.c_str(), nullptr), pq.PQconninfoFree);
  if (!options) return refuse(errc::store_url, "URL");
  const auto value = [&](std::string_view keyword) { return option_value(options.get(), keyword); };
  std::string name = fmt::format("postgres://{}/{}", hosts_with_ports(value("host"), value("port")),
                                 value("dbname"));
  // After an unescaped '@' or '/', the rest of a password is parsed as a host or database.
  if (name.contains('@')) return refuse(errc::store_url, "URL", "write @ as %40 and / as %2F");
  return PostgresUrl(std::move(text), std::move(name));
}

}  // namespace daymark::store
