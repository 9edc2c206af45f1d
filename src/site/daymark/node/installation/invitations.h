// Creates the secrets that let someone else into an installation: a join token for another
// machine, and a sign-in link for a browser.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/join_token.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

struct Invitation {
  JoinToken token;
  UnixMillis expires;
  bool is_reachable = false;  ///< False if the authority only listens on loopback.
};

/// Who is invited, and to which fleet.
struct InvitationRequest {
  const Settings& settings;
  ByteView charter;       ///< The charter in force.
  std::string_view role;  ///< "host", "witness", "mirror", "beacon" or "services"
  /// The URL of the PostgreSQL database that the fleet may have moved to.
  std::string store = {};      // NOLINT(readability-redundant-member-init)
  std::uint32_t machines = 1;  ///< How many the token admits.
};

/// Grants a credential for joining at the installation's own authority. Errors: those of
/// open_grant_store and GrantSource::add.
[[nodiscard]] Outcome<Invitation> invite(const Directory& directory,
                                         const InvitationRequest& request, UnixMillis now,
                                         Random& random);

/// Returns a link to the web console, and revokes the previous link. The page exchanges the link's
/// credential for its own, so the browser's history contains nothing that still works. On a
/// machine that joined a fleet, the link has no credential. Errors: those of rotate_credential.
[[nodiscard]] Outcome<std::string> console_link(const Directory& directory, const Context& context,
                                                UnixMillis now, Random& random);

}  // namespace daymark::installation
