// Authenticates requests by their credential, checks that its role may call the route, and limits
// the rate of requests.
#pragma once

#include <optional>

#include "daymark/authority/access/rate_limiter.h"
#include "daymark/authority/protocol/grants.h"
#include "daymark/net/http/http.h"

namespace daymark::authority {

/// An authenticated caller.
struct Caller {
  std::optional<Role> role;    ///< Empty on a public route, which needs no credential.
  std::string grant;           ///< id of the grant
  std::optional<ChipId> chip;  ///< The only chip that this agent may act for. Empty means any.
  UnixMillis granted = {};     ///< When the credential was granted.
  /// See GrantScope. The chips of such a host are in the records (Admissions::sponsor_of).
  std::optional<Purpose> purpose = {};  // NOLINT(readability-redundant-member-init)
  Digest hash{};                        ///< of the credential

  /// Errors: errc::authority_chip_denied where the credential is for another chip.
  [[nodiscard]] Outcome<void> check_chip(const ChipId& wanted) const;
};

/// Safe from several threads.
class Door {
 public:
  /// `grants` and `clock` must outlive the object. Without grants, only public routes are open.
  Door(GrantSource* grants, RateLimit rate, Clock& clock)
      : grants_(grants), limiter_(rate, clock) {}

  /// Checks "Authorization: Bearer …" (RFC 6750 §2.1) against the roles of a route. Errors, none of
  /// which repeats the credential: errc::authority_unprovisioned if no credential has been granted
  /// yet; errc::authority_credential_missing, errc::authority_credential_unknown,
  /// errc::authority_role_denied; those of GrantSource.
  [[nodiscard]] Outcome<Caller> admit(const net::HttpRequest& request, Roles roles) const;
  /// The same for a route that is not public, against grants that the caller has looked up.
  [[nodiscard]] static Outcome<Caller> admit_by(const Grants* grants,
                                                const net::HttpRequest& request, Roles roles);

  /// How long this caller must wait before its next request, or zero. Public routes have no limit.
  [[nodiscard]] Millis wait_of(const Caller& caller) {
    return caller.role ? limiter_.take(caller.grant) : Millis{0};
  }

 private:
  GrantSource* grants_;
  RateLimiter limiter_;
};

}  // namespace daymark::authority
