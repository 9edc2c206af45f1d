#include "daymark/node/installation/invitations.h"

#include <filesystem>

#include <fmt/format.h>

#include "daymark/authority/authority.h"
#include "daymark/authority/grant_store.h"
#include "daymark/base/hex.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/credentials.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/usage_collection.h"

namespace daymark::installation {

Outcome<Invitation> invite(const Directory& directory, const InvitationRequest& request,
                           UnixMillis now, Random& random) {
  JoinToken token{request.settings.url(), request.settings.tls_pin, crypto::sha256(request.charter),
                  authority::make_credential(random)};
  DAYMARK_TRY(const Digest hash, authority::credential_hash(token.credential));
  const authority::GrantScope scope{authority::Role::newcomer, std::nullopt,
                                    authority::purpose_named(request.role)};
  DAYMARK_TRY(const authority::GrantStore store,
              authority::open_grant_store(directory.part(key::authority), request.store));
  DAYMARK_CHECK(store.grants->add({scope, hash, now}));
  const auto url = net::parse_url(token.authority);
  const bool is_local = url && net::is_loopback(*url);
  return Invitation{std::move(token), now + authority::joining_time, !is_local};
}

Outcome<std::string> console_link(const Directory& directory, const Context& context,
                                  UnixMillis now, Random& random) {
  std::string link = fmt::format("{}/#/fleet?trust={}", context.authority, context.fingerprint);
  std::error_code none;
  if (!std::filesystem::exists(directory.part(key::authority), none)) return link;
  DAYMARK_TRY(const std::string token,
              rotate_credential(directory, authority::Role::admin, now, random));
  link += "&token=" + token;
  // Without the key, the console still works, and asks for its file.
  if (const auto secret = wrap_usage_key(directory, context, token, random))
    link += "&usage=" + to_hex(*secret);
  return link;
}

}  // namespace daymark::installation
