// Whether a database is the fleet's active store.
#pragma once

#include "daymark/authority/postgres/session.h"
#include "daymark/authority/storage/residence.h"

namespace daymark::authority::postgres {

/// Errors: those of store::Postgres.
[[nodiscard]] Outcome<StoreState> state_of(store::Postgres& database);

/// Opens a session for serving or for granting credentials. An empty database becomes the store of
/// a new fleet. Errors: those of Session::open and check_usable.
[[nodiscard]] Outcome<std::unique_ptr<Session>> open_home(const store::PostgresUrl& url);

}  // namespace daymark::authority::postgres
