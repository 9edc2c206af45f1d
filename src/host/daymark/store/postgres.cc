#include "daymark/store/postgres.h"

#include <atomic>
#include <chrono>

#include <fmt/format.h>

#include "daymark/store/errors.h"
#include "daymark/store/pool.h"
#include "daymark/store/postgres_link_internal.h"

namespace daymark::store {

namespace {

using Steady = std::chrono::steady_clock;

/// After a failed attempt to connect, callers fail at once for this long.
constexpr std::chrono::milliseconds reconnect_pause{200};

/// The server notices a client that is gone, and frees its locks. Commits wait for standbys,
/// whatever the server's default is.
constexpr std::string_view session_settings = R"sql(
SELECT set_config('search_path', $1, false), set_config('lock_timeout', $2::text, false),
  set_config('default_transaction_isolation', 'read committed', false),
  set_config('jit', 'off', false), set_config('tcp_user_timeout', '4000', false),
  set_config('tcp_keepalives_idle', '2', false), set_config('tcp_keepalives_interval', '1', false),
  set_config('tcp_keepalives_count', '2', false), set_config('synchronous_commit', 'on', false),
  set_config('daymark.session', 'configured', false)
)sql";

/// A pooler in transaction mode hands a session from one client to the next, along with its
/// settings and advisory locks. Some poolers track prepared statements, so nothing else would fail.
constexpr std::string_view require_new_session = R"sql(
DO $$ BEGIN IF current_setting('daymark.session', true) = 'configured' THEN
  RAISE SQLSTATE 'D2013' USING MESSAGE = 'another connection has used this session';
END IF; END $$
)sql";

/// In a session without the settings, a migration would create its tables in another schema.
constexpr std::string_view require_configured_session = R"sql(
DO $$ BEGIN IF current_setting('daymark.session', true) IS DISTINCT FROM 'configured' THEN
  RAISE SQLSTATE 'D2013' USING MESSAGE = 'the session has lost its settings';
END IF; END $$
)sql";

Outcome<void> walk(const PostgresRows& rows, const TakeRow& take) {
  for (std::size_t row = 0; row < rows.size(); ++row)
    DAYMARK_CHECK(take(rows[row]));
  return {};
}

Outcome<void> walk_cursor(Postgres& database, const std::string& cursor, const TakeRow& take) {
  while (true) {
    DAYMARK_TRY(const PostgresRows rows, database.query("FETCH 256 FROM " + cursor));
    if (rows.empty()) return {};
    DAYMARK_CHECK(walk(rows, take));
  }
}

/// Returns SQL that runs the step unless another process already has. `number` counts from 1.
std::string once(const SchemaStep& step, std::size_t number) {
  return fmt::format(
      "DO $step$ BEGIN IF NOT EXISTS (SELECT FROM schema_steps WHERE number = {0}) THEN {1} "
      "INSERT INTO schema_steps VALUES({0}, {2}); END IF; END $step$",
      number, step.sql, step.is_additive);
}

/// CREATE SCHEMA needs the CREATE privilege on the database, even if the schema exists.
std::string create_missing_schema(std::string_view schema) {
  return fmt::format(
      "DO $$ BEGIN IF NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = '{0}') THEN "
      "CREATE SCHEMA IF NOT EXISTS {0}; END IF; END $$",
      schema);
}

Outcome<std::int64_t> steps_seen(Postgres& database) {
  DAYMARK_TRY(const std::int64_t begun,
              database.number("SELECT to_regclass('schema_steps') IS NOT NULL"));
  return begun == 0 ? 0 : database.number("SELECT max(number) FROM schema_steps");
}

}  // namespace

struct Postgres::Core {
  struct Connection {
    std::optional<internal::Link> link;
    std::uint64_t generation = 0;
    Outcome<void> last_attempt;
    Steady::time_point next_attempt;
  };

  Core(PostgresUrl where, PostgresOptions how)
      : url(std::move(where)), options(std::move(how)), pool(options.connections) {}

  [[nodiscard]] Outcome<void> connect(Connection& connection) const {
    connection.link.reset();
    connection.generation = generation;
    DAYMARK_TRY(internal::Link fresh, internal::Link::connect(url, options.patience));
    DAYMARK_CHECK(
        fresh.transact(Pipeline()
                           .add(require_new_session)
                           .add(session_settings, {options.schema, options.lock_patience.value})));
    connection.link = std::move(fresh);
    return {};
  }

  [[nodiscard]] Outcome<void> stay_connected(Connection& connection) {
    if (connection.link && connection.generation == generation) {
      if (connection.link->is_usable()) return {};
      ++generation;
    }
    if (!options.reconnects) return refuse(errc::store_io, url.name(), "the connection was lost");
    if (!connection.last_attempt && Steady::now() < connection.next_attempt)
      return connection.last_attempt;
    connection.last_attempt = connect(connection);
    connection.next_attempt = Steady::now() + reconnect_pause;
    return connection.last_attempt;
  }

  PostgresUrl url;
  PostgresOptions options;
  Pool<Connection> pool;
  /// Rises when a connection is lost. The others may lead to a former primary, and are replaced.
  std::atomic<std::uint64_t> generation{0};
};

Postgres::Postgres(std::unique_ptr<Core> core) : core_(std::move(core)) {}

Postgres::Postgres(Postgres&& other) noexcept = default;
Postgres& Postgres::operator=(Postgres&& other) noexcept = default;
Postgres::~Postgres() = default;

Outcome<Postgres> Postgres::open(PostgresUrl url, PostgresOptions options) {
  auto core = std::make_unique<Core>(std::move(url), std::move(options));
  DAYMARK_CHECK(core->connect(*core->pool.borrow()));
  return Postgres(std::move(core));
}

Outcome<void> Postgres::migrate(std::span<const SchemaStep> steps) {
  DAYMARK_TRY(const std::int64_t seen, steps_seen(*this));
  if (std::cmp_less(seen, steps.size())) {
    Pipeline work;
    work.add(require_configured_session)
        .add("SELECT pg_advisory_xact_lock(hashtext($1))", {core_->options.schema})
        .add(create_missing_schema(core_->options.schema))
        .add(
            "CREATE TABLE IF NOT EXISTS schema_steps(number bigint PRIMARY KEY, additive boolean)");
    for (auto i = static_cast<std::size_t>(seen); i < steps.size(); ++i)
      work.add(once(steps[i], i + 1));
    DAYMARK_CHECK(transact(work));
  }
  DAYMARK_TRY(const std::int64_t unknown,
              number("SELECT max(number) FROM schema_steps WHERE number > $1 AND NOT additive",
                     {steps.size()}));
  if (unknown == 0) return {};
  return refuse(errc::store_schema, name(), fmt::format("step {} of its schema", unknown));
}

Outcome<std::vector<PostgresRows>> Postgres::transact(const Pipeline& pipeline) {
  if (pipeline.is_out_of_range()) {
    return std::unexpected(Failure(Error{errc::store_range, field::store_value, 0}, name()));
  }
  const auto connection = core_->pool.borrow();
  DAYMARK_CHECK(core_->stay_connected(*connection));
  return connection->link->transact(pipeline);
}

Outcome<PostgresRows> Postgres::query(std::string_view sql, std::initializer_list<Value> values) {
  DAYMARK_TRY(std::vector<PostgresRows> rows, transact(Pipeline().add(sql, values)));
  return std::move(rows.front());
}

Outcome<void> Postgres::each(std::string_view sql, std::initializer_list<Value> values,
                             const TakeRow& take) {
  DAYMARK_TRY(const PostgresRows rows, query(sql, values));
  return walk(rows, take);
}

Outcome<void> Postgres::stream(std::string_view sql, std::initializer_list<Value> values,
                               const TakeRow& take) {
  // A prepared FETCH keeps its original columns, so each query needs its own cursor name.
  const std::string cursor = fmt::format("c{}", std::hash<std::string_view>{}(sql));
  const auto declared = transact(
      Pipeline().add("BEGIN").add(fmt::format("DECLARE {} CURSOR FOR {}", cursor, sql), values));
  const Outcome<void> walked =
      declared ? walk_cursor(*this, cursor, take) : std::unexpected(declared.error());
  const Outcome<PostgresRows> ended = query("ROLLBACK");
  return walked && !ended ? std::unexpected(ended.error()) : walked;
}

Outcome<std::int64_t> Postgres::number(std::string_view sql, std::initializer_list<Value> values) {
  DAYMARK_TRY(const PostgresRows rows, query(sql, values));
  if (rows.empty() || rows[0].is_null(0)) return 0;
  return about(rows[0].integer(0), name());
}

const std::string& Postgres::name() const {
  return core_->url.name();
}

}  // namespace daymark::store
