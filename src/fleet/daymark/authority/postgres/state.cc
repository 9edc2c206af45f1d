#include "daymark/authority/postgres/state.h"

#include "daymark/authority/protocol/errors.h"

namespace daymark::authority::postgres {

Outcome<StoreState> state_of(store::Postgres& database) {
  StoreState out;
  DAYMARK_CHECK(database.each("SELECT state, move, destination FROM store", {},
                              [&](const store::Columns& row) -> Outcome<void> {
                                DAYMARK_TRY(const std::string_view word, row.text(0));
                                DAYMARK_TRY(out.residence, residence_named(word));
                                DAYMARK_TRY(out.move, row.text(1));
                                DAYMARK_TRY(out.destination, row.text(2));
                                return {};
                              }));
  return out;
}

Outcome<std::unique_ptr<Session>> open_home(const store::PostgresUrl& url) {
  DAYMARK_TRY(std::unique_ptr<Session> session, Session::open(url));
  DAYMARK_CHECK(session->database().query(
      "UPDATE store SET state = 'home' "
      "WHERE state = 'vacant' AND pg_try_advisory_xact_lock_shared(1145915723, 1)"));
  DAYMARK_TRY(const StoreState state, state_of(session->database()));
  if (state.residence == Residence::vacant) return refuse(errc::authority_moving, url.name());
  DAYMARK_CHECK(check_usable(state, url.name()));
  return session;
}

}  // namespace daymark::authority::postgres
