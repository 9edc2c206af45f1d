// PostgreSQL with the settings that lose nothing: a transaction is one round trip (libpq's pipeline
// mode), durable on the primary and its synchronous standbys when it returns.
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
  std::string schema;                 ///< where tables lie; a constant of the program
  Millis patience = seconds(10);      ///< the longest silence of the server
  Millis lock_patience = seconds(3);  ///< the longest wait for another transaction
  bool reconnects = true;             ///< false for who holds a lock of the session
  /// The size of the pool. `stream` and locks of the session need it to be 1.
  std::size_t connections = 1;
};

/// One change of a schema. Steps are never changed once released.
struct SchemaStep {
  std::string_view sql;
  bool is_additive = false;  ///< whether programs that don't know the step may go on
};

/// A pool of connections, which are opened on demand. A lost one is replaced by one to whichever
/// host takes writes then. Safe from several threads, which wait while all connections are in use.
/// Errors of all functions (subject: the URL's name): errc::store_not_opened, errc::store_full,
/// errc::store_read_only, errc::store_locked, errc::store_constraint, errc::store_range,
/// errc::store_corrupt, errc::store_privilege, errc::store_pooler, and the error numbered NNNN
/// where SQL raises the state 'DNNNN': nothing was done then. After errc::store_io the transaction
/// may or may not be committed.
class Postgres {
 public:
  [[nodiscard]] static Outcome<Postgres> open(PostgresUrl url, PostgresOptions options);

  Postgres(Postgres&& other) noexcept;
  Postgres& operator=(Postgres&& other) noexcept;
  Postgres(const Postgres&) = delete;
  Postgres& operator=(const Postgres&) = delete;
  ~Postgres();

  /// Creates the schema if it is missing, and runs the steps that it has not seen, all in one
  /// transaction. Several programs may do so at once. Errors: also errc::store_schema where it has
  /// seen a further step that is not additive.
  [[nodiscard]] Outcome<void> migrate(std::span<const SchemaStep> steps);

  /// Runs all statements as one transaction; the rows of each.
  [[nodiscard]] Outcome<std::vector<PostgresRows>> transact(const Pipeline& pipeline);

  /// One statement.
  [[nodiscard]] Outcome<PostgresRows> query(std::string_view sql,
                                            std::initializer_list<Value> values = {});

  /// Calls `take` for each row; its first error ends the walk and is returned.
  [[nodiscard]] Outcome<void> each(std::string_view sql, std::initializer_list<Value> values,
                                   const TakeRow& take);

  /// As each, for more rows than memory holds: they are fetched by a cursor. Nobody else may use
  /// the connection meanwhile.
  [[nodiscard]] Outcome<void> stream(std::string_view sql, std::initializer_list<Value> values,
                                     const TakeRow& take);

  /// The one number of a query such as count(*); 0 where it is null or there is no row.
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
