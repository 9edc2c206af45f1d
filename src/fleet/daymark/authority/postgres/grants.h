// The grants in PostgreSQL: one row for each credential.
#pragma once

#include <memory>

#include "daymark/authority/postgres/session.h"
#include "daymark/authority/protocol/grants.h"

namespace daymark::authority::postgres {

/// What is granted or revoked anywhere holds on every replica from the next request on. `session`
/// outlives the grants. Errors: also those of Session::commit and Grants::parse.
[[nodiscard]] std::unique_ptr<GrantSource> grants_in(Session& session);

}  // namespace daymark::authority::postgres
