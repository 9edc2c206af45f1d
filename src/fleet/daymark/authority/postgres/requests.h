// The chips' newest renewal requests in PostgreSQL: one row a chip, a group in one statement.
#pragma once

#include <functional>
#include <memory>

#include "daymark/authority/licences/shared_requests.h"
#include "daymark/authority/postgres/session.h"

namespace daymark::authority::postgres {

/// Every replica may put. `session` outlives them. Errors: also those of Session::commit.
[[nodiscard]] std::unique_ptr<SharedRequests> requests_in(Session& session);

/// All of them with their messages, however many; nobody else may use the session meanwhile.
[[nodiscard]] Outcome<void> each_request_in(
    Session& session, const std::function<Outcome<void>(const SlotRequest&)>& take);

}  // namespace daymark::authority::postgres
