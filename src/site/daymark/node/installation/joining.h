// Joins the fleet of another installation by a one-time token.
//
// The server shows that it is the right one, by its TLS key and by the charter's fingerprint,
// before the token's secret is sent.
#pragma once

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/join_token.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// The folder has the fleet's law and an agent's credential afterwards; a witness or beacon also a
/// key of its own. `settings` say what the machine does there. May be repeated after any error: the
/// token is spent once. Errors: errc::installation_charter where the server serves another charter
/// than the token names, errc::installation_token where it was used or is too old, those of
/// AuthorityClient.
[[nodiscard]] Outcome<void> join_fleet(const Directory& folder, Settings settings,
                                       const JoinToken& token, Random& random);

/// For a machine that has joined before: gets it a new credential if its own was revoked. Errors:
/// errc::installation_token, errc::file_not_written.
[[nodiscard]] Outcome<void> rejoin_fleet(const Directory& folder, const JoinToken& token,
                                         Random& random);

}  // namespace daymark::installation
