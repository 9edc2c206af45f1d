#include "daymark/authority/postgres/session.h"

#include "daymark/authority/postgres/schema.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/store/errors.h"

namespace daymark::authority::postgres {

Outcome<std::unique_ptr<Session>> Session::open(const store::PostgresUrl& url,
                                                store::PostgresOptions options) {
  options.schema = schema_name;
  DAYMARK_TRY(store::Postgres database, store::Postgres::open(url, std::move(options)));
  DAYMARK_CHECK(database.migrate(schema_steps()));
  return std::make_unique<Session>(std::move(database));
}

store::Pipeline Session::begin(Writer writer) const {
  const MutexLock lock(mutex_);
  store::Pipeline out;
  if (is_alone_) {
    out.add("SELECT");
  } else if (writer == Writer::anybody) {
    out.add("SELECT begin_writing()");
  } else {
    out.add("SELECT begin_leading($1)", {token_ ? ByteView(*token_) : ByteView{}});
  }
  return out;
}

Outcome<std::vector<store::PostgresRows>> Session::commit(const store::Pipeline& work) {
  const std::optional<LeaseToken> used = token();
  Outcome<std::vector<store::PostgresRows>> rows = database_.transact(work);
  if (rows) {
    rows->erase(rows->begin());
    return rows;
  }
  const Errc code = rows.error().error.code;
  const MutexLock lock(mutex_);
  if (token_ == used && (code == errc::store_io || code == errc::authority_not_leader)) token_ = {};
  return rows;
}

Outcome<void> Session::write(Writer writer, std::string_view sql,
                             std::initializer_list<store::Value> values) {
  DAYMARK_CHECK(commit(begin(writer).add(sql, values)));
  return {};
}

void Session::lead(std::optional<LeaseToken> token) {
  const MutexLock lock(mutex_);
  token_ = token;
}

std::optional<LeaseToken> Session::token() const {
  const MutexLock lock(mutex_);
  return token_;
}

Outcome<void> Session::exclude_writers() {
  DAYMARK_CHECK(database_.query("SELECT pg_advisory_lock(1145915723, 1)"));
  const MutexLock lock(mutex_);
  is_alone_ = true;
  return {};
}

}  // namespace daymark::authority::postgres
