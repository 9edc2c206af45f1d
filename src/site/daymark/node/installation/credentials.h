// Credentials of an installation's own clients.
#pragma once

#include "daymark/authority/roles.h"
#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// The role's credential lies in the client's folder afterwards, and the authority knows it;
/// nothing changes where both is so, and otherwise the secret is a new one. Errors: those of
/// GrantFolder, errc::file_not_written.
[[nodiscard]] Outcome<void> grant_once(const Directory& folder, authority::Role role,
                                       UnixMillis now, Random& random);

/// A fresh credential of the role; the one that this gave before is revoked. Errors: as above.
[[nodiscard]] Outcome<std::string> grant_anew(const Directory& folder, authority::Role role,
                                              UnixMillis now, Random& random);

}  // namespace daymark::installation
