// Credentials for an installation's own clients.
#pragma once

#include "daymark/authority/protocol/roles.h"
#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// Ensures that the client directory has a credential for the role and that the authority accepts
/// it. If either is missing, a new secret is generated. Errors: those of GrantFolder,
/// errc::file_not_written.
[[nodiscard]] Outcome<void> grant_once(const Directory& directory, authority::Role role,
                                       UnixMillis now, Random& random);

/// Issues a new credential for the role and revokes the previous one. Errors: those of grant_once.
[[nodiscard]] Outcome<std::string> rotate_credential(const Directory& directory,
                                                     authority::Role role, UnixMillis now,
                                                     Random& random);

// Names from version 0.2.
[[nodiscard]] inline Outcome<std::string> grant_anew(const Directory& directory,
                                                     authority::Role role, UnixMillis now,
                                                     Random& random) {
  return rotate_credential(directory, role, now, random);
}

}  // namespace daymark::installation
