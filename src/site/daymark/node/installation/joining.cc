#include "daymark/node/installation/joining.h"

#include <filesystem>

#include <fmt/format.h>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/client/client.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/net/errors.h"
#include "daymark/node/installation/address.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/order/named.h"

namespace daymark::installation {

namespace {

/// Fetches the token's charter, which may have been amended since the token was created.
Outcome<std::vector<Byte>> check_server(const JoinToken& token, const net::TlsTrust& trust) {
  const authority::AuthorityClient server(token.authority, {{}, trust});
  Outcome<std::string> body = server.get("/charter?hash=" + to_hex(token.charter));
  if (!body && body.error().error.code == errc::net_tls_pin)
    body.error().detail = "if the key was replaced after the token was created, get a new token";
  if (!body) return std::unexpected(body.error());
  const ByteView charter = bytes_of(*body);
  if (crypto::sha256(charter) == token.charter) {
    return std::vector<Byte>(charter.begin(), charter.end());
  }
  return refuse(errc::installation_charter, token.authority,
                "create a new token with `daymark fleet token`");
}

/// Only status 401 means that the token is at fault.
Outcome<void> post_join(const JoinToken& token, const net::TlsTrust& trust,
                        const Digest& credential_hash, NodeRole role) {
  constexpr unsigned unauthorised = 401;
  const std::string body = fmt::format(R"({{"sha256":"{}"{}}})", to_hex(credential_hash),
                                       role == NodeRole::host ? R"(,"as":"host")" : "");
  DAYMARK_TRY(const net::HttpResponse answer,
              authority::AuthorityClient(token.authority, {token.credential, trust})
                  .exchange("POST", "/join", {body, "application/json"}, {}));
  if (answer.status == 200) return {};
  const char* const hint =
      answer.status == 403 ? " Check that --as names the role of the token." : "";
  return refuse(answer.status == unauthorised ? errc::installation_token : errc::authority_refused,
                token.authority, authority::error_sentence(answer.body) + hint);
}

/// Exchanges the token for an agent credential. A lost response does no harm, because the saved
/// credential already works. A credential that the authority does not know may have been revoked,
/// so it is replaced once the token is accepted.
Outcome<void> redeem_token(const Directory& directory, const JoinToken& token,
                           const net::TlsTrust& trust, NodeRole role, Random& random) {
  DAYMARK_CHECK(make_folder(directory.client()));
  const std::string file = directory.credential("agent");
  const std::string next = file + ".new";
  const auto works = [&](const std::string& path) {
    const Outcome<std::string> credential = authority::read_credential(path);
    return credential &&
           authority::AuthorityClient(token.authority, {*credential, trust}).helpers();
  };
  if (!works(next)) {
    if (works(file)) return {};
    const std::string secret = authority::make_credential(random);
    DAYMARK_CHECK(write_text(next, secret + "\n", FileMode::secret));
    DAYMARK_TRY(const Digest hash, authority::credential_hash(secret));
    DAYMARK_CHECK(post_join(token, trust, hash, role));
  }
  std::error_code failed;
  std::filesystem::rename(next, file, failed);
  return failed ? refuse(errc::file_not_written, file, failed.message()) : Outcome<void>{};
}

/// Saves the maker's public key, which the governors use to verify vouchers.
Outcome<void> write_maker(const Directory& directory, const order::Charter& charter) {
  const order::Party* const maker = order::maker_of(charter);
  if (maker == nullptr) return refuse(errc::installation_charter, "maker");
  return write_text(directory.public_key(key::maker),
                    crypto::print_public_keys({key::maker, maker->key, maker->seal}));
}

Outcome<void> stage_and_redeem(const Directory& directory, const Settings& settings,
                               const JoinToken& token, const net::TlsTrust& trust, Random& random) {
  const Directory staging(directory.root() + "/unfinished");
  std::error_code none;
  std::filesystem::remove_all(staging.root(), none);
  DAYMARK_TRY(const std::vector<Byte> encoded, check_server(token, trust));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), token.authority));
  DAYMARK_CHECK(make_folder(staging.keys()));
  std::filesystem::permissions(staging.keys(), std::filesystem::perms::owner_all, none);
  DAYMARK_CHECK(write_maker(staging, charter));
  for (const NodeRole role : settings.joined_services())
    DAYMARK_CHECK(make_helper_key(std::string(name_of(role)).c_str(), staging.keys(), random));
  DAYMARK_CHECK(write_file(staging.charter(), encoded));
  DAYMARK_CHECK(save_trust(staging, {token.authority, token.tls_pin, token.tls_ca}));
  DAYMARK_CHECK(write_text(staging.settings(), print_settings(settings)));
  DAYMARK_CHECK(redeem_token(directory, token, trust, settings.joined->duty, random));
  return commit_staged_setup(directory, staging);
}

}  // namespace

Outcome<void> rejoin_fleet(const Directory& directory, const JoinToken& token, Random& random) {
  DAYMARK_TRY(const Settings settings, read_settings(directory));
  const net::TlsTrust trust = trust_of(directory, settings);
  // A service that passes --join at every start must also start while the authority is down.
  if (!check_same_fleet(directory, token.authority, trust)) return {};
  return redeem_token(directory, token, trust,
                      settings.joined ? settings.joined->duty : NodeRole::host, random);
}

Outcome<void> join_fleet(const Directory& directory, Settings settings, const JoinToken& token,
                         Random& random) {
  const RemoteAccess access{token.authority, token.tls_pin, token.tls_ca};
  settings.joined->authority = access.url;
  settings.joined->tls_pin = access.tls_pin;
  settings.verification = access.verification();
  return with_trust(access, [&](const net::TlsTrust& trust) {
    return stage_and_redeem(directory, settings, token, trust, random);
  });
}

}  // namespace daymark::installation
