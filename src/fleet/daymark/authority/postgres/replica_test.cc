// Two replicas over one database, asked over HTTP.
#include "daymark/authority/postgres/replica.h"

#include "daymark/authority/postgres/session_testing.h"
#include "daymark/authority/services_testing.h"
#include "daymark/store/postgres_listener.h"

namespace daymark::authority::postgres {
namespace {

using testing::comes_true;
using testing::Served;
using testing::verdict;

class ReplicaTest : public testing::ServicesTest {
 protected:
  void SetUp() override {
    grant(*leader);
    enrol(*leader, 1);
  }

  std::unique_ptr<Served> replica() { return serve("", url.secret_text()).value(); }

  void run_sql(const std::string& sql) {
    ASSERT_EQ(verdict(Session::open(url).value()->database().query(sql)), "ok");
  }

  store::PostgresUrl url = testing::fresh_database();
  std::unique_ptr<Served> leader = replica();
  std::unique_ptr<Served> follower = replica();
};

TEST_F(ReplicaTest, TheFirstLeadsAndBothAreReady) {
  EXPECT_EQ(get_json(*leader, "/healthz")["leader"], true);
  EXPECT_EQ(get_json(*follower, "/healthz")["leader"], false);
  EXPECT_EQ(get_json(*follower, "/healthz")["term"], 1);
  EXPECT_EQ(get(*leader, "/readyz").status, 200U);
  EXPECT_EQ(get(*follower, "/readyz").status, 200U);
  EXPECT_TRUE(get(*leader, "/metrics").body.contains("\ndaymark_leader 1\n"));
  EXPECT_TRUE(get(*follower, "/metrics").body.contains("\ndaymark_leader 0\n"));
}

TEST_F(ReplicaTest, WhatOneAcknowledgesTheOtherShowsAtOnce) {
  const std::string feed = "/feed?chip=" + to_hex(order::testing::World::chip(1).id.view()) +
                           "&charter=" + to_hex(office.world.charter().hash);
  for (const Served* const taker : {follower.get(), leader.get()}) {
    const std::string before = get(*follower, feed).body;
    ASSERT_EQ(submit_policy(*taker).status, 200U);
    EXPECT_NE(get(*follower, feed).body, before);
    for (const std::string& path : {feed, std::string("/orders"), std::string("/checkpoint")})
      EXPECT_EQ(get(*follower, path).body, get(*leader, path).body) << path;
  }
  EXPECT_EQ(get_json(*follower, "/healthz")["log_size"], 3);
  EXPECT_EQ(get(*follower, "/tile/entries/000.p/3").status, 200U);
  EXPECT_EQ(get(*follower, "/tile/entries/000.p/4").status, 404U);
  EXPECT_EQ(get(*follower, "/tile/../head.signed").status, 404U);
}

TEST_F(ReplicaTest, AnOrderIsAnnouncedToListeners) {
  store::PostgresListener listener(url, "daymark_news");
  EXPECT_EQ(listener.wait({}), true) << "it has just connected";
  EXPECT_EQ(listener.wait({}), false);
  const auto changes = std::make_shared<std::atomic<int>>();
  follower->authority().on_change([changes] { ++*changes; });
  ASSERT_EQ(submit_policy(*leader).status, 200U);
  EXPECT_EQ(listener.wait(seconds(30)), true);
  EXPECT_TRUE(comes_true([&] { return *changes > 0; }));
}

TEST_F(ReplicaTest, AnAmendmentBindsOnBoth) {
  order::Charter next = office.world.successor();
  next.name = "Amended fleet";
  ASSERT_EQ(submit(*leader, office.world.amend(next), {"owner", "regulator-a"}).status, 200U);
  EXPECT_EQ(get(*follower, "/charter").body, text_of(charter));
  office.world.now = office.world.now + days(30);
  EXPECT_TRUE(get(*follower, "/charter").body.contains("Amended fleet"));
}

TEST_F(ReplicaTest, TheLeadersRefusalIsPassedOn) {
  const net::HttpResponse refused = submit(*follower, office.world.policy({}), {"owner"});
  EXPECT_EQ(refused.status, 403U);
  EXPECT_EQ(refused.content_type, "application/json");
  EXPECT_TRUE(refused.body.contains("order_quorum"));
}

TEST_F(ReplicaTest, ARequestIsPassedOnOnce) {
  EXPECT_TRUE(post(*follower, "/batches?forwarded=1", bytes_of(terms))
                  .body.contains("authority_not_leader"));
}

TEST_F(ReplicaTest, ABatchAnswersTheRequestsOfAllReplicas) {
  enrol(*follower, 2);
  EXPECT_EQ(renew(*leader, {1, 1}), 200U);
  EXPECT_EQ(renew(*follower, {1, 2}), 200U);
  EXPECT_EQ(renew(*leader, {1, 1}), 409U);
  EXPECT_EQ(renew(*follower, {2, 7}), 200U);
  license(*follower);
  EXPECT_TRUE(is_answered(*follower, {1, 2}));
  EXPECT_TRUE(is_answered(*leader, {2, 7}));
}

TEST_F(ReplicaTest, TheScheduleSeesRequestsThatOthersTook) {
  const auto look = [&] { return leader->authority().issue(terms, hours(1)).value(); };
  EXPECT_FALSE(look() || look());
  ASSERT_EQ(renew(*follower, {1, 1}), 200U);
  EXPECT_TRUE(look() || look());
  EXPECT_EQ(get(*follower, "/batches/draft").status, 200U);
}

TEST_F(ReplicaTest, ARevokedCredentialOpensNoReplica) {
  ASSERT_EQ(get(*follower, "/orders").status, 200U);
  ASSERT_EQ(verdict(leader->service->grants().remove(
                Grant{{}, credential_hash(credential).value(), {}}.id())),
            "ok");
  EXPECT_EQ(get(*follower, "/orders").status, 401U);
}

TEST_F(ReplicaTest, GrantsOfTwoReplicasAtOnceAreAllKept) {
  const auto grant_many = [](const Served& at, Byte mark) {
    for (Byte i = 0; i < 20; ++i) {
      EXPECT_EQ(verdict(at.service->grants().add({{Role::monitor, {}}, Digest{mark, i}, {}})),
                "ok");
    }
  };
  std::jthread other(grant_many, std::cref(*follower), Byte{1});
  grant_many(*leader, 2);
  other.join();
  EXPECT_EQ(leader->service->grants().current().value()->list().size(), 42U);
}

TEST_F(ReplicaTest, AnOrderOutlastsAChangeOfLeader) {
  leader.reset();
  const net::HttpResponse answer = submit_policy(*follower);
  ASSERT_EQ(answer.status, 200U) << answer.body;
  EXPECT_EQ(nlohmann::json::parse(answer.body)["index"], 1);
  EXPECT_EQ(get_json(*follower, "/healthz")["term"], 2);
}

TEST_F(ReplicaTest, TheNextLeaderPublishesWhatWaited) {
  office.down = office.everybody();
  ASSERT_EQ(submit_policy(*follower).status, 503U);
  leader.reset();
  office.down.clear();
  ASSERT_TRUE(comes_true([&] { return follower->authority().leads(); }));
  EXPECT_EQ(follower->authority().publish_pending()->published, 1U);
  EXPECT_EQ(get_json(*follower, "/healthz")["log_size"], 2) << "logged once";
}

TEST_F(ReplicaTest, ANewTermDropsTheDraftOfTheOld) {
  follower.reset();
  ASSERT_EQ(renew(*leader, {1, 1}), 200U);
  const auto look = [&] { return leader->authority().issue(terms, hours(1)).value(); };
  ASSERT_TRUE(look() || look());
  run_sql("UPDATE lease SET holder = '', beat = beat + 1");
  ASSERT_TRUE(comes_true(
      [&] { return leader->authority().leadership()->term == 2 && leader->authority().leads(); }));
  EXPECT_EQ(get(*leader, "/batches/draft").status, 404U);
  EXPECT_TRUE(look() || look());
}

TEST_F(ReplicaTest, ADatabaseThatLostAPublishedHeadGetsNoSecondHistory) {
  run_sql("CREATE TABLE older AS SELECT * FROM log_files");
  ASSERT_EQ(submit_policy(*leader).status, 200U);
  ASSERT_EQ(get(*follower, "/healthz").status, 200U);
  run_sql(
      "DO $$ BEGIN DELETE FROM log_files; DELETE FROM cosigned_heads; "
      "INSERT INTO log_files SELECT * FROM older; END $$");
  leader.reset();
  const auto session = Session::open(url).value();
  ASSERT_TRUE(comes_true([&] {
    return session->database().number("SELECT count(*) FROM log_files WHERE name = 'head.seen'") ==
           1;
  }));
  EXPECT_FALSE(follower->authority().leads());
  follower.reset();
  EXPECT_EQ(verdict(serve("", url.secret_text())), "log_behind");
}

TEST_F(ReplicaTest, AnotherLogKeyIsRefusedAtTheStart) {
  signer.key = {random.draw<32>()};
  EXPECT_EQ(verdict(serve("", url.secret_text())), "checkpoint_unsigned");
}

TEST_F(ReplicaTest, RefusesAnotherFirstCharter) {
  run_sql("UPDATE documents SET subject = sha256(subject) WHERE kind = 8");
  EXPECT_EQ(verdict(serve("", url.secret_text())), "authority_charter_other");
}

}  // namespace
}  // namespace daymark::authority::postgres
