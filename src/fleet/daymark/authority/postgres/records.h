// Records in PostgreSQL.
#pragma once

#include <memory>

#include "daymark/authority/postgres/session.h"
#include "daymark/authority/storage/records.h"

namespace daymark::authority::postgres {

/// Every replica may keep documents and probe; all other writes are the leader's. `session`
/// outlives the records. Errors: also those of Session::commit.
[[nodiscard]] std::unique_ptr<Records> records_in(Session& session);

}  // namespace daymark::authority::postgres
