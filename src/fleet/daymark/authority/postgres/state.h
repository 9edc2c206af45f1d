// Whether the fleet is at home in a database.
#pragma once

#include "daymark/authority/postgres/session.h"
#include "daymark/authority/storage/residence.h"

namespace daymark::authority::postgres {

/// Errors: those of store::Postgres.
[[nodiscard]] Outcome<StoreState> state_of(store::Postgres& database);

/// A session for who serves or grants; a vacant database becomes the home of a new fleet. Errors:
/// those of Session::open and check_usable.
[[nodiscard]] Outcome<std::unique_ptr<Session>> open_home(const store::PostgresUrl& url);

}  // namespace daymark::authority::postgres
