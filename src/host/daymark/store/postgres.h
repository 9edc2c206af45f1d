// A PostgreSQL client with durable settings. A transaction takes one round trip (libpq's pipeline
// mode), and is durable on the primary and its synchronous standbys when it returns.
//
//   DAYMARK_TRY(Postgres db, Postgres::open(url, {.schema = "daymark"}));
//   DAYMARK_CHECK(db.migrate(schema_steps));
//   DAYMARK_CHECK(db.transact(Pipeline().add("DELETE FROM chip WHERE id = $1", {id.view()})
//                                       .add("INSERT INTO gone VALUES($1)", {id.view()})));
#pragma once

#include <initializer_list>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/store/pipeline.h"
#include "daymark/store/postgres_rows.h"
#include "daymark/store/postgres_url.h"

namespace daymark::store {

struct PostgresOptions {
  std::string schema;                 ///< must be a constant of the program
  Millis patience = seconds(10);      ///< the timeout for the server's responses
  Millis lock_patience = seconds(3);  ///< the longest wait for another transaction
  bool reconnects = true;             ///< must be false if a session lock is held
  /// The size of the pool. `stream` and locks of the session need it to be 1.
  std::size_t connections = 1;
};

/// One schema migration. A released step must never change.
struct SchemaStep {
  std::string_view sql;
  bool is_additive = false;  ///< whether older programs may still use the schema
};

/// A pool of connections, which are opened on demand. A lost connection is replaced by one to
/// whichever host accepts writes. Thread-safe; callers wait while all connections are in use.
/// Errors of all functions, with the URL's name as the subject: errc::store_not_opened,
/// errc::store_full, errc::store_read_only, errc::store_locked, errc::store_constraint,
/// errc::store_range, errc::store_corrupt, errc::store_privilege, errc::store_pooler, and the error
/// numbered NNNN if SQL raises the state 'DNNNN'. After these, nothing has changed. After
/// errc::store_io, the transaction may or may not have been committed.
class Postgres {
 public:
  [[nodiscard]] static Outcome<Postgres> open(PostgresUrl url, PostgresOptions options);

  Postgres(Postgres&& other) noexcept;
  Postgres& operator=(Postgres&& other) noexcept;
  Postgres(const Postgres&) = delete;
  Postgres& operator=(const Postgres&) = delete;
  ~Postgres();

  /// Creates the schema if it is missing, and runs its missing steps in one transaction. Several
  /// processes may do so at once. Errors: also errc::store_schema if the schema has a later step
  /// that is not additive.
  [[nodiscard]] Outcome<void> migrate(std::span<const SchemaStep> steps);

  /// Runs all statements as one transaction, and returns the rows of each.
  [[nodiscard]] Outcome<std::vector<PostgresRows>> transact(const Pipeline& pipeline);

  /// One statement.
  [[nodiscard]] Outcome<PostgresRows> query(std::string_view sql,
                                            std::initializer_list<Value> values = {});

  /// Calls `take` for each row, and stops at its first error, which it returns.
  [[nodiscard]] Outcome<void> each(std::string_view sql, std::initializer_list<Value> values,
                                   const TakeRow& take);

  /// Like each(), but uses a cursor, for results that do not fit in memory. Nobody else may use the
  /// connection meanwhile.
  [[nodiscard]] Outcome<void> stream(std::string_view sql, std::initializer_list<Value> values,
                                     const TakeRow& take);

  /// The single number that a query such as count(*) returns, or 0 for null or no row.
  [[nodiscard]] Outcome<std::int64_t> number(std::string_view sql,
                                             std::initializer_list<Value> values = {});

  /// PostgresUrl::name.
  [[nodiscard]] const std::string& name() const;

 private:
  struct Core;
  explicit Postgres(std::unique_ptr<Core> core);

  std::unique_ptr<Core> core_;
};

}  // namespace daymark::store
