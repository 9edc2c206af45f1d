// A database of the version before, brought up to date beside a replica of that version.
#include "daymark/authority/postgres/schema.h"

#include <gtest/gtest.h>

#include "daymark/authority/postgres/grants.h"
#include "daymark/authority/postgres/records.h"
#include "daymark/authority/postgres/session_testing.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"

namespace daymark::authority::postgres {
namespace {

/// Knows the first step alone.
std::unique_ptr<Session> older_session(const store::PostgresUrl& url) {
  store::Postgres database =
      store::Postgres::open(url, {.schema = std::string(schema_name)}).value();
  EXPECT_TRUE(database.migrate(schema_steps().first(1)));
  return std::make_unique<Session>(std::move(database));
}

std::vector<Digest> hashes_of(const Outcome<std::vector<StoredOrder>>& orders) {
  std::vector<Digest> out;
  std::ranges::transform(orders.value(), std::back_inserter(out), &StoredOrder::hash);
  return out;
}

TEST(Schema, WhatAnOlderReplicaWritesANewerOneSeesAsChanged) {
  const store::PostgresUrl url = testing::fresh_database();
  const std::unique_ptr<Session> older = older_session(url);
  ASSERT_TRUE(older->exclude_writers());
  const std::unique_ptr<Records> written = records_in(*older);
  const auto add = [&](Byte number, order::OrderKind kind) {
    ASSERT_TRUE(written->add_order({Digest{number}, kind, {number}, {}}, {}));
  };
  add(1, order::OrderKind::suspend);
  add(2, order::OrderKind::suspend);

  const std::unique_ptr<Session> newer = Session::open(url).value();
  const std::unique_ptr<Records> read = records_in(*newer);
  const auto changes = [&] {
    return newer->database().number("SELECT orders FROM changes").value();
  };
  const std::int64_t at_start = changes();
  EXPECT_EQ(read->binding_orders()->size(), 2U);
  add(3, order::OrderKind::resume);
  add(4, order::OrderKind::enrol);
  ASSERT_TRUE(written->publish_order(Digest{1}, {{0}, "proof", {1}, {2}}));
  EXPECT_EQ(hashes_of(read->binding_orders_since(at_start)), (std::vector{Digest{1}, Digest{3}}));
  EXPECT_TRUE(read->binding_orders_since(changes())->empty());
  EXPECT_TRUE(older_session(url)) << "the way back";
}

TEST(Schema, CredentialsBecomeRowsAndStayADocumentForOlderReplicas) {
  const store::PostgresUrl url = testing::fresh_database();
  const std::unique_ptr<Session> older = older_session(url);
  const auto grant = [](Byte number) {
    return Grant{{Role::auditor, {}}, Digest{number}, UnixMillis{} + days(30)};
  };
  Grants all;
  const auto replace_version = [&](std::int64_t version) {
    return older->database().number(
        "UPDATE grants SET version = version + 1, document = $2 WHERE version = $1 RETURNING "
        "version",
        {version, all.print()});
  };
  ASSERT_TRUE(all.add(grant(1)) && all.add(grant(2)) && all.remove(grant(2).id()));
  ASSERT_TRUE(all.add({{Role::newcomer, {}}, Digest{9}, {}}));
  ASSERT_EQ(replace_version(0), 1);

  const std::unique_ptr<Session> newer = open_home(url).value();
  const std::unique_ptr<GrantSource> rows = grants_in(*newer);
  EXPECT_EQ(rows->current().value()->print(), all.print());
  EXPECT_FALSE(rows->add(grant(2))) << "it was revoked";
  ASSERT_TRUE(rows->add(grant(3)) && all.add(grant(3)));
  EXPECT_EQ(newer->database().number("SELECT count(*) FROM credentials WHERE version = 2"), 2)
      << "the new one and the expired token";
  const auto document = older->database().query("SELECT document FROM grants").value();
  EXPECT_EQ(Grants::parse(document[0].text(0).value())->print(), all.print());

  all.forget(Digest{1});
  ASSERT_TRUE(all.add(grant(4)));
  EXPECT_EQ(replace_version(1), 0);
  EXPECT_EQ(replace_version(2), 3);
  EXPECT_EQ(rows->current().value()->print(), all.print());
}

/// Databases have run them: a change is a further step.
TEST(Schema, ItsStepsNeverChange) {
  std::string all;
  for (const store::SchemaStep& step : schema_steps().first(3))
    all += to_hex(crypto::sha256(bytes_of(step.sql))).substr(0, 8) + " ";
  EXPECT_EQ(all, "a26b6a79 f2c6f4a6 ed9eb978 ");
}

}  // namespace
}  // namespace daymark::authority::postgres
