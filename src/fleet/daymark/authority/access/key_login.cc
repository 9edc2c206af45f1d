#include "daymark/authority/access/key_login.h"

#include <algorithm>

#include "daymark/authority/protocol/proposal.h"
#include "daymark/authority/routes/routes.h"
#include "daymark/base/text.h"

namespace daymark::authority {

namespace {

/// Granted credentials have hexadecimal IDs, so the two cannot collide.
constexpr std::string_view party_grant_prefix = "party:";

bool may_call(const order::Charter& charter, std::size_t party, std::string_view path) {
  using order::OrderKind;
  // The routes for proposals check the kind of each one, and charters are public.
  if (path.starts_with("/proposals") || path.starts_with("/amendments/")) return true;
  if (path == "/problems") return true;  // It leaves out details that the party may not read.
  if (path == "/admissions") return may_read(charter, party, OrderKind::enrol);
  if (path.starts_with("/batches/") || path.starts_with("/findings/") || path == "/chips" ||
      path.starts_with("/geofences")) {
    return may_read(charter, party, OrderKind::license);
  }
  for (std::size_t kind = 1; kind <= order::order_kind_count; ++kind) {
    if (!may_read(charter, party, static_cast<OrderKind>(kind))) return false;
  }
  return true;
}

const order::Party* party_of_caller(const Caller& caller, const order::Charter& charter) {
  const auto parties = charter.party_list();
  const auto party =
      std::ranges::find(parties, std::string_view(caller.grant).substr(party_grant_prefix.size()),
                        &order::Party::name);
  return party == parties.end() ? nullptr : &*party;
}

}  // namespace

std::optional<std::string_view> key_login_in(const net::HttpRequest& request) {
  constexpr std::string_view scheme = "bearer ";
  std::string_view value = net::header_of(request.headers, "Authorization");
  if (!starts_with_ignore_case(value, scheme)) return std::nullopt;
  value.remove_prefix(scheme.size());
  return value.starts_with(key_login_prefix) ? std::optional(value) : std::nullopt;
}

Outcome<Caller> admit_key_login(std::string_view token, std::string_view path,
                                const order::Charter& charter, UnixMillis now) {
  const auto refused = [&](std::string why) {
    return refuse(errc::authority_key_refused, {}, std::move(why));
  };
  const Result<KeyLogin> login = open_key_login(token);
  if (!login) return refused("the login is malformed or its signature is wrong");
  if (login->fleet != charter.fleet) return refused("the login is for another fleet");
  const auto parties = charter.party_list();
  const auto party = std::ranges::find_if(parties, [&](const order::Party& named) {
    return named.key == login->key || named.spare == login->key;
  });
  if (party == parties.end()) return refused("the charter in force does not name this key");
  if (login->issued > now + key_login_skew || login->issued <= now + -key_login_lifetime) {
    return refused("check this machine's clock; the authority's time is " + to_rfc3339(now));
  }
  if (!may_call(charter, static_cast<std::size_t>(party - parties.begin()), path)) {
    return refuse(errc::authority_role_denied, std::string(path),
                  "the charter does not disclose this to " + std::string(party->name));
  }
  Caller out;
  out.role = Role::signer;
  out.grant = std::string(party_grant_prefix) + std::string(party->name);
  return out;
}

Outcome<Caller> admit_party_as_reader(Caller caller, const Route& route,
                                      const order::Charter& charter) {
  const auto denied = [&](std::string why) {
    return refuse(errc::authority_role_denied,
                  std::string(route.method) + " " + std::string(route.pattern), std::move(why));
  };
  const order::Party* const party = party_of_caller(caller, charter);
  const bool only_reads = route.roles.has(Role::auditor) && route.roles.has(Role::admin);
  if (party == nullptr || !only_reads)
    return denied("it needs a credential from the operator, not a party's key");
  if (party->role == order::Role::owner || party->role == order::Role::authority) {
    caller.role = Role::auditor;
    return caller;
  }
  if (!route.pattern.starts_with("/usage") && !route.pattern.ends_with("/ranging")) return caller;
  return denied("the charter does not disclose the GPUs' locations and usage to " +
                std::string(party->name) + "; the operator can grant an auditor's credential");
}

bool caller_may_read(const Caller& caller, const order::Charter& charter, order::OrderKind kind) {
  if (!caller.grant.starts_with(party_grant_prefix)) return true;
  const order::Party* const party = party_of_caller(caller, charter);
  return party != nullptr &&
         may_read(charter, static_cast<std::size_t>(party - charter.parties.data()), kind);
}

}  // namespace daymark::authority
