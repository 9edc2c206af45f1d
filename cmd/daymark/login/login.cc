// daymark login: saves a fleet's address, and the key or credential to use with it.
#include "daymark/node/installation/login.h"

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/client/disclosures.h"
#include "daymark/authority/client/proposals.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/text.h"

namespace daymark::cli {

namespace {

struct LoginCommand {
  std::string directory;
  installation::LoginRequest request;
};

struct Identity {
  std::string party;               ///< Empty for a credential.
  std::optional<UnixMillis> from;  ///< Set if only a pending amendment names the key.
};

std::string party_named(const order::Charter& charter, const crypto::Signer& key) {
  const std::optional<std::size_t> index = charter.party_of(crypto::key_id(key.public_key()));
  return index ? std::string(charter.parties.at(*index).name) : "";
}

Outcome<Identity> check_credential(const authority::AuthorityClient& anonymous,
                                   const std::string& file) {
  constexpr unsigned unauthorised = 401;
  DAYMARK_TRY(const auto server,
              client_without_login({anonymous.url(), file, anonymous.access().trust}));
  DAYMARK_TRY(const net::HttpResponse response, server.exchange("GET", "/problems", {}, {}));
  if (response.status == unauthorised) return refuse(errc::authority_credential_unknown, file);
  return Identity{};
}

Outcome<Identity> check_key(const authority::AuthorityClient& anonymous, const std::string& name,
                            ByteView first, const installation::Directory& directory,
                            const Session& session) {
  Signers signers;
  DAYMARK_TRY(const auto key, signers.open(name));
  DAYMARK_TRY(const std::vector<Byte> encoded, anonymous.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), anonymous.url()));
  const UnixMillis now = session.clock()->now();
  DAYMARK_TRY(const authority::AuthorityClient server,
              client::log_in(anonymous, charter, *key, now));
  Identity out{party_named(charter, *key), {}};
  const Outcome<client::CharterHistory> history = client::fetch_charter_history(server, first, now);
  if (out.party.empty() && history && history->pending) {
    DAYMARK_TRY(const order::Charter next,
                about(order::parse_charter(history->pending->charter), server.url()));
    out = {party_named(next, *key), history->pending->binds_at};
  }
  if (out.party.empty()) return std::unexpected(unknown_key(name, charter, session.language()));
  if (!history) return std::unexpected(history.error());
  DAYMARK_CHECK(client::save_amendments(server, first, directory.disclosures()));
  return out;
}

Outcome<Exit> log_in(const LoginCommand& options, const Session& session) {
  const installation::Directory directory(home_folder(options.directory));
  Identity identity;
  const auto check = [&](const authority::AuthorityClient& server,
                         const installation::Context& context, ByteView first) -> Outcome<void> {
    DAYMARK_TRY(identity, context.key.empty()
                              ? check_credential(server, context.credential)
                              : check_key(server, context.key, first, directory, session));
    return {};
  };
  DAYMARK_TRY(const installation::Context context,
              installation::save_login(directory, options.request, check));
  nlohmann::ordered_json out{{"authority", context.authority},
                             {"fingerprint", context.fingerprint},
                             {"folder", directory.root()},
                             {"party", nullptr},
                             {"from", nullptr}};
  if (!identity.party.empty()) out["party"] = identity.party;
  std::string text = fmt::format(
      "Logged in to {} {}.\n", context.authority,
      identity.party.empty() ? "with the credential" : "as " + sanitise(identity.party));
  if (identity.from) {
    out["from"] = to_rfc3339(*identity.from);
    text +=
        fmt::format("The charter names this key from {}. Until then it can only read the log.\n",
                    to_rfc3339(*identity.from));
  }
  session.print(out, text);
  return Exit::success;
}

}  // namespace

void define_login(CLI::App& command, Session& session) {
  auto options = std::make_shared<LoginCommand>();
  installation::LoginRequest& request = options->request;
  command.add_option("url", request.url, "URL of the authority (default: the saved one)");
  command.add_option("--fingerprint", request.fingerprint,
                     "Fingerprint of the fleet's first charter, as printed by `daymark up` "
                     "(default: the saved one)");
  CLI::Option* key =
      add_key_option(command, request.key, "A party's key, of which only the name is saved");
  command.add_option("--credential", request.credential, "Credential file, in place of a key")
      ->excludes(key);
  command.add_option("--tls-pin", request.tls_pin,
                     "The authority's TLS pin, or several separated by commas");
  command.add_option(
      "--tls-ca", request.tls_ca,
      "File of CA certificates to trust, or system (default: the saved trust, or system)");
  add_installation_option(command, options->directory);
  command.footer(
      "Example: daymark login https://fleet.example.org --fingerprint 3f9a… --key owner.key");
  session.on_run(command, [options, &session] { return log_in(*options, session); });
}

}  // namespace daymark::cli
