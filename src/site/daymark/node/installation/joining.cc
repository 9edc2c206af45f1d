#include "daymark/node/installation/joining.h"

#include <filesystem>

#include "daymark/authority/client.h"
#include "daymark/authority/grant_folder.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/setup.h"
#include "daymark/order/named.h"

namespace daymark::installation {

namespace {

authority::AuthorityClient client_with(const JoinToken& token, const std::string& credential) {
  return authority::AuthorityClient(token.authority, {credential, {{}, token.tls_pin}});
}

/// Fetches the server's charter and checks it against the token.
Outcome<std::vector<Byte>> check_server(const JoinToken& token) {
  DAYMARK_TRY(std::vector<Byte> charter, client_with(token, {}).charter());
  if (crypto::sha256(charter) == token.charter) return charter;
  return refuse(errc::installation_charter, token.authority,
                "create a new token with `daymark up token`");
}

/// Exchanges the token for an agent credential. A lost response does no harm, because the saved
/// credential already works. A credential that the authority does not know may have been revoked,
/// so it is replaced once the token is accepted.
Outcome<void> enter(const Directory& folder, const JoinToken& token, NodeRole duty,
                    Random& random) {
  DAYMARK_CHECK(make_folder(folder.client()));
  const std::string file = folder.credential("agent");
  const std::string next = file + ".new";
  const auto works = [&](const std::string& path) {
    const Outcome<std::string> credential = authority::read_credential(path);
    return credential && client_with(token, *credential).helpers();
  };
  if (!works(next)) {
    if (works(file)) return {};
    const std::string fresh = authority::make_credential(random);
    DAYMARK_CHECK(write_text(next, fresh + "\n", FileMode::secret));
    DAYMARK_TRY(const Digest hash, authority::credential_hash(fresh));
    const authority::AuthorityClient client = client_with(token, token.credential);
    Outcome<void> joined = duty == NodeRole::host ? client.join_as_host(hash) : client.join(hash);
    if (!joined && joined.error().error.code == errc::authority_refused) {
      return refuse(errc::installation_token, token.authority, joined.error().detail);
    }
    DAYMARK_CHECK(joined);
  }
  std::error_code failed;
  std::filesystem::rename(next, file, failed);
  return failed ? refuse(errc::file_not_written, file, failed.message()) : Outcome<void>{};
}

/// Saves the maker's public key, which the governors use to verify vouchers.
Outcome<void> write_maker(const Directory& folder, const order::Charter& charter) {
  const order::Party* const maker = order::maker_of(charter);
  if (maker == nullptr) return refuse(errc::installation_charter, "maker");
  return write_text(folder.public_key(key::maker),
                    crypto::print_public_keys({key::maker, maker->key, maker->seal}));
}

Outcome<void> make_duty_key(const Directory& folder, NodeRole duty, Random& random) {
  if (duty == NodeRole::host) return {};
  const char* const use = duty == NodeRole::witness ? key::witness : key::beacon;
  DAYMARK_CHECK(make_helper_key(use, folder.keys(), random));
  return {};
}

}  // namespace

Outcome<void> rejoin_fleet(const Directory& folder, const JoinToken& token, Random& random) {
  // A service that passes --join at every start must also start while the authority is down.
  if (!client_with(token, {}).charter()) return {};
  DAYMARK_TRY(const std::string text, read_text(folder.settings()));
  DAYMARK_TRY(const Settings settings, about(parse_settings(text), folder.settings()));
  return enter(folder, token, settings.joined ? settings.joined->duty : NodeRole::host, random);
}

Outcome<void> join_fleet(const Directory& folder, Settings settings, const JoinToken& token,
                         Random& random) {
  const Directory fresh(folder.root() + "/unfinished");
  std::error_code none;
  std::filesystem::remove_all(fresh.root(), none);
  DAYMARK_TRY(const std::vector<Byte> encoded, check_server(token));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), token.authority));
  DAYMARK_CHECK(make_folder(fresh.keys()));
  std::filesystem::permissions(fresh.keys(), std::filesystem::perms::owner_all, none);
  DAYMARK_CHECK(write_maker(fresh, charter));
  DAYMARK_CHECK(make_duty_key(fresh, settings.joined->duty, random));
  DAYMARK_CHECK(write_file(fresh.charter(), encoded));
  settings.joined->authority = token.authority;
  settings.joined->tls_pin = token.tls_pin;
  DAYMARK_CHECK(write_text(fresh.settings(), print_settings(settings)));
  DAYMARK_CHECK(enter(folder, token, settings.joined->duty, random));
  return keep_law(folder, fresh);
}

}  // namespace daymark::installation
