// Lets a party of the charter use its signing key in place of a credential
// (docs/spec/proposals.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "daymark/authority/access/door.h"
#include "daymark/authority/protocol/key_login_token.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

inline constexpr Millis key_login_lifetime = minutes(15);
/// How far the party's clock may be ahead of the authority's.
inline constexpr Millis key_login_skew = minutes(5);

/// The token, if the request presents one instead of a granted credential.
[[nodiscard]] std::optional<std::string_view> key_login_in(const net::HttpRequest& request);

/// Verifies a token and returns a caller with the signer's role. A party from which the charter
/// withholds some kinds of order is refused on the paths that would disclose them. Errors, none of
/// which repeats the token: errc::authority_key_refused, errc::authority_role_denied.
[[nodiscard]] Outcome<Caller> admit_key_login(std::string_view token, std::string_view path,
                                              const order::Charter& charter, UnixMillis now);

struct Route;

/// Decides on a route that is not for signers, for a caller from admit_key_login. The owner and an
/// authority read all that an auditor does, and get that role. Any other party reads the GPUs'
/// signed states and licences, but neither their round trips, which show where they are, nor their
/// usage. Errors: errc::authority_role_denied.
[[nodiscard]] Outcome<Caller> admit_party_as_reader(Caller caller, const Route& route,
                                                    const order::Charter& charter);

/// True unless the caller logged in with the key of a party that may not read this kind of order.
[[nodiscard]] bool caller_may_read(const Caller& caller, const order::Charter& charter,
                                   order::OrderKind kind);

}  // namespace daymark::authority
