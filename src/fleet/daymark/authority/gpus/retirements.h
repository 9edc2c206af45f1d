// Revokes the credential of a retired host. The host needs the credential to fetch the release
// order for its GPUs, so a host that is switched off keeps it for that purpose alone.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::authority {

class Authority;
struct Caller;
struct Route;

/// How long after a release is logged a host that has not confirmed it keeps all its rights.
inline constexpr Millis release_fetch_time = days(1);
/// How long after the release is logged it can still fetch the release.
inline constexpr Millis release_fetch_time_max = days(365);

/// Schedules the revocation, and returns how many GPUs the credential has brought. The caller holds
/// the authority's lock. Errors: errc::authority_not_found if it is not the credential of a
/// joined host with enrolled GPUs.
[[nodiscard]] Outcome<std::size_t> schedule_retirement(Authority& authority,
                                                       const std::string& credential);

/// Revokes each scheduled credential whose GPUs are all released, once each GPU has sent a receipt
/// for the release or release_fetch_time_max has passed. A schedule lapses if the GPUs are not
/// released while a release order could still be logged. Takes the authority's lock.
[[nodiscard]] Outcome<void> end_retired_credentials(Authority& authority);

/// From release_fetch_time after the release, a retired host may call only the routes that deliver
/// orders. The caller holds the lock that the route needs. Errors:
/// errc::authority_credential_unknown, as for a revoked credential.
[[nodiscard]] Outcome<void> check_not_retired(Authority& authority, const Route& route,
                                              const Caller& caller);

}  // namespace daymark::authority
