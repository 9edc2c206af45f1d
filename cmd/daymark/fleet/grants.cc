// daymark fleet grant|revoke|grants: manages the credentials for a fleet's server.

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "fleet/store.h"
#include <fmt/format.h>

#include "daymark/authority/access/grant_store.h"
#include "daymark/authority/protocol/grant_json_internal.h"
#include "daymark/base/errors.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

namespace {

/// Where the credentials are stored.
struct StoreOptions {
  std::string directory;
  std::string store;
};

Outcome<authority::GrantStore> open_grants(const StoreOptions& location) {
  DAYMARK_TRY(const std::string store, store_to_use(location.directory, location.store));
  return authority::open_grant_store(location.directory, store);
}

struct GrantOptions {
  StoreOptions location;
  std::string role;
  std::string chip;
  std::string out;
};

Outcome<authority::GrantScope> scope_of(const GrantOptions& options) {
  authority::GrantScope out;
  const auto role = authority::role_named(options.role);
  if (!role) {
    return refuse(
        errc::usage_wrong, "--role",
        "Expected admin, operator, signer, agent, auditor or monitor, not " + options.role);
  }
  out.role = *role;
  const bool agent = out.role == authority::Role::agent;
  if (agent == options.chip.empty()) {
    return refuse(errc::usage_wrong, "--gpu",
                  "The agent role needs --gpu with a chip ID, 'own' or 'any'. Other roles don't "
                  "accept this option.");
  }
  if (!agent || options.chip == "any") return out;
  if (options.chip == "own") return authority::GrantScope::of_host(authority::Purpose::host);
  DAYMARK_TRY(out.chip, resolve_chip(options.chip));
  return out;
}

Outcome<Exit> grant(const GrantOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::GrantScope scope, scope_of(options));
  DAYMARK_TRY(const authority::GrantStore store, open_grants(options.location));
  crypto::SystemRandom random;
  DAYMARK_TRY(const authority::Grant granted,
              authority::issue_credential(*store.grants, scope, options.out, session.clock()->now(),
                                          random));
  if (store.is_unused) {
    session.log("no authority has served from " + options.location.directory +
                " yet; the credential will be valid for the authority that is started there");
  }
  nlohmann::ordered_json out = authority::listed_grant(granted);
  out["file"] = options.out;
  session.print(
      out, fmt::format("{}: credential {} for role {}", options.out, granted.id(), options.role));
  return Exit::success;
}

Outcome<Exit> revoke(const StoreOptions& location, const std::string& id, const Session& session) {
  DAYMARK_TRY(const authority::GrantStore store, open_grants(location));
  DAYMARK_CHECK(store.grants->remove(id));
  std::string text = fmt::format("credential {} is revoked", id);
  DAYMARK_TRY(const auto left, store.grants->current());
  for (const authority::Grant& other : left->list()) {
    if (other.granted_by != id) continue;
    text += fmt::format("\nIt was used to grant {} ({}), which stays valid.", other.id(),
                        authority::name_of(other.scope.role));
  }
  session.print({{"id", id}, {"revoked", true}}, text);
  return Exit::success;
}

Outcome<Exit> list_grants(const StoreOptions& location, const Session& session) {
  DAYMARK_TRY(const authority::GrantStore store, open_grants(location));
  DAYMARK_TRY(const auto grants, store.grants->current());
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  std::string text;
  for (const authority::Grant& granted : grants->list()) {
    text +=
        fmt::format("{} {} {} since {}{}\n", granted.id(), authority::name_of(granted.scope.role),
                    granted.scope.chip_text(), to_rfc3339(granted.granted),
                    granted.granted_by.empty() ? "" : ", granted by " + granted.granted_by);
    items.push_back(authority::listed_grant(granted));
  }
  session.print({{"grants", items}}, text.empty() ? "no credentials have been granted yet" : text);
  return Exit::success;
}

}  // namespace

void define_fleet_grant(CLI::App& command, Session& session) {
  auto options = std::make_shared<GrantOptions>();
  add_store_options(command, options->location.directory, options->location.store);
  add_required(command, "--role", options->role,
               "Role to grant: admin, operator, signer, agent, auditor or monitor");
  command.add_option("--gpu", options->chip,
                     "GPUs that an agent credential covers: one chip ID, 'own' (the GPUs of the "
                     "host that uses it) or 'any'");
  add_required(command, "--out", options->out, "File to write the credential to (mode 0600)");
  command.footer("Example: daymark fleet grant --data-dir auth --role auditor --out auditor.cred");
  session.on_run(command, [options, &session] { return grant(*options, session); });
}

void define_fleet_revoke(CLI::App& command, Session& session) {
  auto location = std::make_shared<StoreOptions>();
  auto id = std::make_shared<std::string>();
  add_required(command, "id", *id, "Credential ID, as listed by `daymark fleet grants`");
  add_store_options(command, location->directory, location->store);
  command.footer("Example: daymark fleet revoke 5c1f0a2b3c4d5e6f --data-dir auth");
  session.on_run(command, [location, id, &session] { return revoke(*location, *id, session); });
}

void define_fleet_grants(CLI::App& command, Session& session) {
  auto location = std::make_shared<StoreOptions>();
  add_store_options(command, location->directory, location->store);
  command.footer("Example: daymark fleet grants --data-dir auth");
  session.on_run(command, [location, &session] { return list_grants(*location, session); });
}

}  // namespace daymark::cli
