#include "daymark/store/postgres.h"

#include <array>
#include <thread>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/store/errors.h"
#include "daymark/store/postgres_testing.h"

namespace daymark::store {
namespace {

constexpr SchemaStep things_step{"CREATE TABLE things(id bigint PRIMARY KEY, name bytea);", false};
constexpr std::string_view insert_thing = "INSERT INTO things VALUES($1, $2)";

template <class T>
std::string_view error_name(const Outcome<T>& outcome) {
  return outcome ? "ok" : entry_of(outcome.error().error.code).name;
}

class PostgresTest : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_EQ(error_name(db.migrate({&things_step, 1})), "ok"); }

  Postgres another(PostgresOptions options = {}) {
    options.schema = "test";
    return Postgres::open(url, std::move(options)).value();
  }

  std::int64_t things() { return db.number("SELECT count(*) FROM things").value(); }

  void end_other_connections() {
    ASSERT_TRUE(
        another().query("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity "
                        "WHERE datname = current_database() AND pid <> pg_backend_pid()"));
  }

  PostgresUrl url = testing::PostgresServer::shared().fresh_database();
  Postgres db = another();
};

// A standby whose disk is full rejects new connections at the same stage as a server that lacks the
// database. libpq itself tries no further host after that.
TEST_F(PostgresTest, AHostThatRejectsTheConnectionDoesNotHideTheOthers) {
  const testing::PostgresServer other;
  const std::string rejecting = other.host();
  const std::string good = testing::PostgresServer::shared().host();
  const std::string database(
      db.query("SELECT current_database()::text::bytea").value()[0].text(0).value());
  const auto open = [&](const std::string& hosts) {
    const std::string text = "postgres:///" + database + "?user=postgres&host=" + hosts;
    return Postgres::open(PostgresUrl::parse(text).value(), {});
  };
  EXPECT_EQ(error_name(open(rejecting + "," + good)), "ok");
  EXPECT_EQ(error_name(open("/absent," + rejecting + "," + good + "&port=5432")), "ok");
  EXPECT_EQ(error_name(open(good + "," + rejecting + "," + good + "&port=1,5432,")), "ok");
  EXPECT_EQ(error_name(open(rejecting + "," + good + "&port=5432,1")), "store_not_opened");
  EXPECT_EQ(error_name(open(good + "," + good + "&port=5432,5432,5432")), "store_not_opened");

  const Outcome<Postgres> none = open(rejecting + ",/absent");
  ASSERT_FALSE(none);
  EXPECT_TRUE(describe(none.error())
                  .contains("does not exist; connection to server on socket "
                            "\"/absent/"))
      << describe(none.error());
}

TEST_F(PostgresTest, ValuesComeBackAsTheyWent) {
  const std::string odd("a\0\xff'; DROP TABLE things", 23);
  ASSERT_TRUE(db.transact(Pipeline()
                              .add(insert_thing, {INT64_MIN, odd})
                              .add(insert_thing, {0, ByteView{}})
                              .add(insert_thing, {INT64_MAX, nullptr})));
  const PostgresRows rows = db.query("SELECT id, name FROM things ORDER BY id").value();
  ASSERT_EQ(rows.size(), 3U);
  EXPECT_EQ(rows[0].integer(0), INT64_MIN);
  EXPECT_EQ(rows[0].text(1), odd);
  EXPECT_EQ(rows[1].text(1), "");
  EXPECT_EQ(rows[2].integer(0), INT64_MAX);
  EXPECT_TRUE(rows[2].is_null(1));
}

TEST_F(PostgresTest, AColumnOfAnotherTypeIsRefused) {
  const PostgresRows rows = db.query("SELECT -1::bigint, '12345678'::bytea, NULL::bigint").value();
  EXPECT_FALSE(rows[0].text(0));
  EXPECT_FALSE(rows[0].unsigned_integer(0));
  EXPECT_FALSE(rows[0].integer(1));
  EXPECT_FALSE(rows[0].array<7>(1));
  EXPECT_FALSE(rows[0].integer(2));
  EXPECT_FALSE(rows[0].integer(3));
  EXPECT_EQ(error_name(db.query(insert_thing, {UINT64_MAX, ""})), "store_range");
}

TEST_F(PostgresTest, APipelineIsDoneWhollyOrNotAtAll) {
  const auto refused = db.transact(Pipeline()
                                       .add(insert_thing, {1, "a"})
                                       .add(insert_thing, {1, "b"})
                                       .add("DELETE FROM things WHERE id = $1", {2}));
  EXPECT_EQ(error_name(refused), "store_constraint");
  EXPECT_EQ(things(), 0);
  EXPECT_TRUE(db.query("DELETE FROM things WHERE id = $1", {2})) << "it was not prepared before";
  EXPECT_TRUE(db.query(insert_thing, {1, "a"})) << "it was prepared before";
}

TEST_F(PostgresTest, ACommitThatFailsIsNoSuccess) {
  ASSERT_TRUE(db.query("CREATE TABLE late(id bigint UNIQUE DEFERRABLE INITIALLY DEFERRED)"));
  EXPECT_EQ(error_name(db.query("INSERT INTO late VALUES(1), (1)")), "store_constraint");
  EXPECT_EQ(db.number("SELECT count(*) FROM late"), 0);
}

TEST_F(PostgresTest, APipelineLargerThanTheSocketsBuffersEnds) {
  const std::string large(20'000, 'x');
  Pipeline work;
  for (int i = 0; i < 500; ++i)
    work.add("INSERT INTO things VALUES($1, $2) RETURNING name", {i, large});
  const auto rows = db.transact(work);
  ASSERT_EQ(error_name(rows), "ok");
  EXPECT_EQ(rows->back()[0].text(0), large);
  EXPECT_EQ(things(), 500);
}

TEST_F(PostgresTest, ArraysCarryManyRows) {
  ArrayParameter ids(ArrayParameter::Element::bigint);
  ArrayParameter names(ArrayParameter::Element::bytea);
  for (std::int64_t i = -1; i < 599; ++i) {
    ids.add(i);
    names.add(bytes_of(std::to_string(i)));
  }
  ASSERT_TRUE(db.query("INSERT INTO things SELECT * FROM unnest($1::bigint[], $2::bytea[])",
                       {ids.value(), names.value()}));
  std::int64_t next = -1;
  const auto walked =
      db.stream("SELECT id, name FROM things ORDER BY id", {}, [&](const Columns& row) {
        EXPECT_EQ(row.integer(0), next);
        EXPECT_EQ(row.text(1), std::to_string(next++));
        return Outcome<void>{};
      });
  EXPECT_EQ(error_name(walked), "ok");
  EXPECT_EQ(next, 599);
}

TEST_F(PostgresTest, AStreamThatIsEndedEarlyLeavesNoTransactionOpen) {
  const auto walked = db.stream(
      "SELECT 1", {}, [](const Columns&) -> Outcome<void> { return refuse(errc::store_type, ""); });
  EXPECT_EQ(error_name(walked), "store_type");
  ASSERT_TRUE(db.query(insert_thing, {1, "a"}));
  EXPECT_EQ(another().number("SELECT count(*) FROM things"), 1);
}

TEST_F(PostgresTest, SqlRaisesErrorsByTheirNumber) {
  EXPECT_EQ(error_name(db.query("DO $$ BEGIN RAISE SQLSTATE 'D2002'; END $$")), "store_full");
  EXPECT_EQ(error_name(db.query("DO $$ BEGIN RAISE disk_full; END $$")), "store_full");
  EXPECT_EQ(error_name(db.query("SELECT nothing")), "store_io");
  EXPECT_EQ(things(), 0);
}

TEST_F(PostgresTest, ALostConnectionIsMadeAnewUnlessItHeldSomething) {
  Postgres holder = another({.schema = {}, .reconnects = false});
  EXPECT_EQ(things(), 0);
  end_other_connections();
  EXPECT_EQ(things(), 0);
  EXPECT_EQ(error_name(holder.query("SELECT 1")), "store_io");
}

TEST_F(PostgresTest, ASilentServerIsLeft) {
  Postgres hasty = another({.schema = {}, .patience = Millis{500}});
  EXPECT_EQ(error_name(hasty.query("SELECT pg_sleep(20)")), "store_io");
}

TEST_F(PostgresTest, CommitsWaitWhateverTheServerSays) {
  ASSERT_TRUE(
      db.query("DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET synchronous_commit = off', "
               "current_database()); END $$"));
  EXPECT_EQ(another().number("SELECT current_setting('synchronous_commit') = 'on'"), 1);
}

TEST_F(PostgresTest, AServerThatIsNotThereIsNamed) {
  const auto opened =
      Postgres::open(PostgresUrl::parse("postgres://me:swordfish@/x?host=/nowhere").value(), {});
  ASSERT_EQ(error_name(opened), "store_not_opened");
  const std::string said = describe(opened.error());
  EXPECT_TRUE(said.contains("/nowhere"));
  EXPECT_FALSE(said.contains("swordfish") || said.contains('\n')) << said;
}

TEST_F(PostgresTest, AnOlderProgramGoesOnBesideAdditiveStepsAlone) {
  const std::array<SchemaStep, 3> steps{things_step,
                                        {"ALTER TABLE things ADD colour text;", true},
                                        {"ALTER TABLE things DROP name;", false}};
  ASSERT_TRUE(db.query(insert_thing, {1, "a"}));
  ASSERT_TRUE(another().migrate(std::span(steps).first(2)));
  EXPECT_TRUE(db.query(insert_thing, {2, "b"}));
  EXPECT_EQ(error_name(another().migrate(std::span(steps).first(1))), "ok");
  ASSERT_TRUE(another().migrate(steps));
  EXPECT_EQ(error_name(another().migrate(std::span(steps).first(2))), "store_schema");
}

TEST_F(PostgresTest, AStepThatFailsLeavesNothing) {
  const std::array<SchemaStep, 3> steps{
      things_step, {"CREATE TABLE more();", true}, {"PERFORM 1 / 0;", true}};
  EXPECT_FALSE(db.migrate(steps));
  EXPECT_EQ(db.number("SELECT to_regclass('more') IS NULL"), 1);
}

TEST_F(PostgresTest, ARoleNeedsOnlyASchemaThatAnAdministratorCreated) {
  ASSERT_TRUE(db.query("CREATE ROLE tenant"));
  const auto migrate_as_tenant = [this](const std::string& schema) {
    Postgres tenant = Postgres::open(url, {.schema = schema}).value();
    EXPECT_TRUE(tenant.query("SET SESSION AUTHORIZATION tenant"));
    return error_name(tenant.migrate({&things_step, 1}));
  };
  EXPECT_EQ(migrate_as_tenant("own"), "store_privilege");
  ASSERT_TRUE(db.query("CREATE SCHEMA own AUTHORIZATION tenant"));
  EXPECT_EQ(migrate_as_tenant("own"), "ok");
  EXPECT_EQ(db.number("SELECT count(*) FROM own.things"), 0);

  ASSERT_TRUE(db.query("CREATE SCHEMA granted"));
  EXPECT_EQ(migrate_as_tenant("granted"), "store_privilege");
  ASSERT_TRUE(db.query("GRANT USAGE, CREATE ON SCHEMA granted TO tenant"));
  EXPECT_EQ(migrate_as_tenant("granted"), "ok");
}

// The statements put the session in the states in which a pooler in transaction mode hands it over.
TEST_F(PostgresTest, ASessionThatChangesHandsIsBlamedOnAPooler) {
  ASSERT_TRUE(db.query("SELECT 1"));
  ASSERT_TRUE(db.query("DEALLOCATE ALL"));
  EXPECT_EQ(error_name(db.query("SELECT 1")), "store_pooler");

  ASSERT_TRUE(
      db.query("DO $$ BEGIN EXECUTE format('PREPARE %I AS SELECT', "
               "(SELECT count(*) + 1 FROM pg_prepared_statements)); END $$"));
  EXPECT_EQ(error_name(db.query("SELECT 2")), "store_pooler");

  ASSERT_TRUE(db.query("RESET ALL"));
  EXPECT_EQ(error_name(db.migrate({&things_step, 1})), "store_pooler");
  EXPECT_EQ(db.number("SELECT to_regclass('public.things') IS NULL"), 1);

  ASSERT_TRUE(
      db.query("DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET daymark.session = configured', "
               "current_database()); END $$"));
  EXPECT_EQ(error_name(Postgres::open(url, {})), "store_pooler");
}

TEST_F(PostgresTest, ProgramsThatStartTogetherMigrateOnce) {
  url = testing::PostgresServer::shared().fresh_database();
  std::vector<std::jthread> programs;
  programs.reserve(4);
  for (int i = 0; i < 4; ++i) {
    programs.emplace_back(
        [this] { EXPECT_EQ(error_name(another().migrate({&things_step, 1})), "ok"); });
  }
}

}  // namespace
}  // namespace daymark::store
