#include "daymark/node/installation/invitations.h"

#include <fmt/format.h>

#include "daymark/authority/access/grant_store.h"
#include "daymark/authority/authority.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/credentials.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/node/installation/usage_collection.h"

namespace daymark::installation {

Outcome<Invitation> invite(const Directory& directory, const InvitationRequest& request,
                           UnixMillis now, Random& random) {
  DAYMARK_TRY(const RemoteAccess access, remote_access(directory, request.settings));
  JoinToken token{access.url, access.tls_pin, crypto::sha256(request.charter),
                  authority::make_credential(random), access.tls_ca};
  DAYMARK_TRY(const Digest hash, authority::credential_hash(token.credential));
  const authority::GrantScope scope{authority::Role::newcomer, std::nullopt,
                                    authority::purpose_named(request.role)};
  DAYMARK_TRY(const authority::GrantStore store,
              authority::open_grant_store(directory.part(key::authority), request.store));
  authority::Grant grant{scope, hash, now};
  grant.uses = request.machines;
  DAYMARK_CHECK(store.grants->add(grant));
  const auto url = net::parse_url(token.authority);
  const bool is_local = url && net::is_loopback(*url);
  return Invitation{std::move(token), now + authority::joining_time, !is_local};
}

Outcome<std::string> console_link(const Directory& directory, const Context& context,
                                  UnixMillis now, Random& random) {
  const Outcome<Settings> settings = read_settings(directory);
  const std::string url =
      settings && !settings->joined ? settings->public_url() : context.authority;
  std::string link = fmt::format("{}/#/fleet?trust={}", url, context.fingerprint);
  if (!path_exists(directory.part(key::authority))) return link;
  DAYMARK_TRY(const std::string token,
              rotate_credential(directory, authority::Role::admin, now, random));
  link += "&token=" + token;
  // Without the key, the console still works, and asks for its file.
  if (const auto secret = wrap_usage_key(directory, context, token, random))
    link += "&usage=" + to_hex(*secret);
  return link;
}

}  // namespace daymark::installation
