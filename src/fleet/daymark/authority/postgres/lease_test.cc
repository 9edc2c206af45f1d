// The lease and its fence, with clocks that the test sets.
#include "daymark/authority/postgres/lease.h"

#include <thread>

#include <gtest/gtest.h>

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/postgres/log_files.h"
#include "daymark/authority/postgres/session_testing.h"
#include "daymark/base/manual_clock.h"

namespace daymark::authority::postgres {
namespace {

using testing::verdict;

struct Candidate {
  Candidate(const store::PostgresUrl& url, std::string name, TickMillis start)
      : address{std::move(name), ""}, session(open_home(url).value()) {
    clock.set(UnixMillis{start.value});
  }

  /// Whether it holds the lease afterwards.
  bool step(Millis later = {}) {
    clock.advance(later);
    EXPECT_EQ(verdict(lease.step(address)), "ok");
    const std::optional<LeaseToken> token = lease.view().token;
    if (token) session->lead(token);
    return token.has_value();
  }

  std::string_view write() { return verdict(session->write(Writer::leader, "SELECT")); }

  ReplicaAddress address;
  std::unique_ptr<Session> session;
  ManualClock clock;
  crypto::SystemRandom random;
  Lease lease{session->database(), clock, random};
};

class LeaseTest : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(first.step());
    ASSERT_FALSE(second.step());
  }

  store::PostgresUrl url = testing::fresh_database();
  Candidate first{url, "http://first", {}};
  Candidate second{url, "http://second", TickMillis{} + minutes(10)};
  const tlog::NoteSigner signer{"log.example", {{7}}};
};

TEST_F(LeaseTest, OneLeadsAndTheOthersKnowWhere) {
  EXPECT_EQ(second.lease.view().leader.url, "http://first");
  EXPECT_TRUE(second.lease.view().is_alive);
  EXPECT_EQ(first.write(), "ok");
  EXPECT_EQ(second.write(), "authority_not_leader");
  EXPECT_EQ(verdict(second.session->write(Writer::anybody, "SELECT")), "ok");
}

TEST_F(LeaseTest, ALeaseThatIsKeptIsNotTaken) {
  for (int i = 0; i < 10; ++i) {
    EXPECT_TRUE(first.step(beat_period));
    EXPECT_FALSE(second.step(lease_time - Millis{1}));
  }
  EXPECT_EQ(second.lease.view().term, 1);
}

TEST_F(LeaseTest, ALeaseThatStandsStillIsTaken) {
  EXPECT_FALSE(second.step(lease_time - Millis{1}));
  EXPECT_TRUE(second.step(Millis{1}));
  EXPECT_EQ(second.lease.view().term, 2);
  EXPECT_EQ(first.write(), "authority_not_leader");
  EXPECT_FALSE(first.step(hours(1)));
  EXPECT_EQ(first.lease.view().leader.url, "http://second");
}

TEST_F(LeaseTest, WhoCannotBeatKnowsIt) {
  first.clock.advance(lease_time);
  EXPECT_FALSE(first.lease.view().is_alive);
  EXPECT_TRUE(first.step());
  EXPECT_TRUE(first.lease.view().is_alive);
  EXPECT_EQ(first.lease.view().term, 1) << "nobody took it meanwhile";
}

TEST_F(LeaseTest, AResignedLeaseIsFreeAtOnceForOthers) {
  ASSERT_EQ(verdict(first.lease.resign()), "ok");
  EXPECT_EQ(first.write(), "authority_not_leader");
  EXPECT_EQ(second.write(), "authority_not_leader") << "no token is not the token of nobody";
  EXPECT_FALSE(first.step());
  EXPECT_TRUE(second.step());
  ASSERT_EQ(verdict(first.lease.resign()), "ok");
  EXPECT_EQ(second.write(), "ok") << "only the holder resigns";
}

TEST_F(LeaseTest, ALeaderWhoseLinkBecomesSlowMakesRoom) {
  first.clock.set_step_per_tick(SlowdownWatch::excess);
  EXPECT_TRUE(first.step());
  EXPECT_FALSE(first.step(SlowdownWatch::lasting));
  EXPECT_TRUE(second.step());
}

TEST(SlowdownWatch, TellsOfEachLastingSlowdownOnce) {
  SlowdownWatch watch;
  TickMillis now;
  const auto slowdowns_in = [&](int trips, Millis each) {
    int out = 0;
    for (; trips > 0; --trips, now = now + each + Millis{100})
      out += watch.has_slowed(now, now + each) ? 1 : 0;
    return out;
  };
  EXPECT_EQ(slowdowns_in(100, Millis{80}), 0) << "far from the start";
  EXPECT_EQ(slowdowns_in(1, Millis{1}), 0);
  EXPECT_EQ(slowdowns_in(100, Millis{50}), 0);
  EXPECT_EQ(slowdowns_in(1, seconds(9)), 0) << "one wait";
  EXPECT_EQ(slowdowns_in(1, Millis{1}), 0);
  EXPECT_EQ(slowdowns_in(100, Millis{100}), 1);
  EXPECT_EQ(slowdowns_in(1, Millis{1}), 0);
  EXPECT_EQ(slowdowns_in(100, Millis{100}), 1) << "again, after it was mended";
}

TEST_F(LeaseTest, ANewTermShutsOutTheOwnEarlierWrites) {
  const store::Pipeline delayed = first.session->begin(Writer::leader);
  first.lease.abandon(*first.lease.view().token);
  EXPECT_TRUE(first.step());
  EXPECT_EQ(first.lease.view().term, 2);
  EXPECT_EQ(verdict(first.session->database().transact(delayed)), "authority_not_leader");
}

// A commit that waits for a standby keeps the row locked, as the second session does here.
TEST_F(LeaseTest, ALeaderKeepsItsPriorityAfterAFailedAttempt) {
  first.lease.abandon(*first.lease.view().token);
  ASSERT_TRUE(first.session->database().query("SET lock_timeout = 1"));
  ASSERT_TRUE(second.session->database().query("BEGIN"));
  ASSERT_TRUE(second.session->database().query("UPDATE lease SET beat = beat + 1"));
  EXPECT_EQ(verdict(first.lease.step(first.address)), "store_locked");
  ASSERT_TRUE(second.session->database().query("COMMIT"));
  ASSERT_TRUE(first.session->database().query("SET lock_timeout = 0"));
  EXPECT_TRUE(first.step());
  EXPECT_EQ(first.lease.view().term, 2);
}

TEST_F(LeaseTest, AnAttemptThatCommitsAfterItsTimeoutIsRecognized) {
  ASSERT_EQ(verdict(first.lease.resign()), "ok");
  const std::unique_ptr<Session> session =
      Session::open(url, {.schema = {}, .patience = seconds(2), .lock_patience = minutes(1)})
          .value();
  Lease late(session->database(), second.clock, second.random);
  store::Postgres& blocker = first.session->database();
  ASSERT_TRUE(blocker.query("BEGIN"));
  ASSERT_TRUE(blocker.query("SELECT FROM lease FOR UPDATE"));
  EXPECT_EQ(verdict(late.step(second.address)), "store_io");
  EXPECT_EQ(verdict(late.step(second.address)), "store_io");
  ASSERT_TRUE(blocker.query("COMMIT"));
  ASSERT_TRUE(blocker.query("DO $$ BEGIN LOCK TABLE lease; END $$"));  // waits for both attempts
  ASSERT_EQ(blocker.number("SELECT term FROM lease").value(), 2);
  EXPECT_FALSE(late.view().token);
  EXPECT_EQ(verdict(late.step(second.address)), "ok");
  EXPECT_TRUE(late.view().token);
}

TEST_F(LeaseTest, AWriteOfUnknownOutcomeEndsTheTerm) {
  EXPECT_EQ(verdict(first.session->write(Writer::leader, "SELECT refuse(2300)")),
            "authority_stream_taken");
  EXPECT_TRUE(first.session->token());
  EXPECT_EQ(verdict(first.session->write(Writer::leader,
                                         "SELECT pg_terminate_backend(pg_backend_pid())")),
            "store_io");
  EXPECT_FALSE(first.session->token());
}

TEST_F(LeaseTest, AWriteThatANewTermInterruptsDoesNotEndThatTerm) {
  const std::unique_ptr<Session> writer = Session::open(url).value();
  writer->lead(first.lease.view().token);
  store::Postgres& blocker = second.session->database();
  ASSERT_TRUE(blocker.query("SELECT pg_advisory_lock(7)"));
  ASSERT_TRUE(writer->database().query("SET lock_timeout = 0"));
  std::jthread stalled([&] {
    EXPECT_EQ(verdict(writer->write(Writer::leader, "SELECT pg_advisory_xact_lock(7)")),
              "store_io");
  });
  while (blocker.number("SELECT count(*) FROM pg_locks WHERE objid = 7").value() < 2)
    std::this_thread::yield();
  // The token changes before the new term begins, so that the write certainly fails afterwards.
  const LeaseToken next{1};
  writer->lead(next);
  first.lease.abandon(*first.lease.view().token);
  EXPECT_TRUE(first.step());
  stalled.join();
  EXPECT_EQ(writer->token(), next);
}

TEST_F(LeaseTest, ALeaderThatStoppedInsideATransactionHoldsUpNobody) {
  store::Postgres& stopped = first.session->database();
  ASSERT_TRUE(stopped.query("BEGIN"));
  ASSERT_TRUE(log_files_in(*first.session)->write("late", bytes_of("x")));
  EXPECT_TRUE(second.step(lease_time));
  (void)stopped.query("COMMIT");
  EXPECT_FALSE(log_files_in(*second.session)->exists("late"));
}

TEST_F(LeaseTest, ALeaderThatComesBackLateSignsNothing) {
  tlog::LogStore late = tlog::LogStore::create_on(log_files_in(*first.session), signer).value();
  ASSERT_TRUE(late.append(bytes_of("one")));
  ASSERT_TRUE(second.step(lease_time));
  tlog::LogStore next = tlog::LogStore::open_on(log_files_in(*second.session), signer).value();
  ASSERT_TRUE(next.append(bytes_of("two")));
  const std::string head = next.sign_checkpoint().value();
  EXPECT_EQ(next.head().size, TreeSize{2});
  EXPECT_EQ(verdict(late.sign_checkpoint()), "authority_not_leader");
  EXPECT_EQ(verdict(late.append(bytes_of("another two"))), "authority_not_leader");
  EXPECT_EQ(
      tlog::LogStore::open_on(log_files_in(*second.session), signer)->sign_checkpoint().value(),
      head);
}

TEST_F(LeaseTest, AMoveHoldsUpAllWritersUntilItsConnectionEnds) {
  std::unique_ptr<Session> mover = Session::open(url).value();
  ASSERT_EQ(verdict(mover->exclude_writers()), "ok");
  EXPECT_EQ(first.write(), "authority_moving");
  EXPECT_EQ(verdict(second.session->write(Writer::anybody, "SELECT")), "authority_moving");
  EXPECT_EQ(verdict(mover->write(Writer::leader, "SELECT")), "ok");
  mover.reset();
  ASSERT_TRUE(
      second.session->database().query("SELECT pg_advisory_xact_lock_shared(1145915723, 1)"));
  EXPECT_EQ(first.write(), "ok");
}

}  // namespace
}  // namespace daymark::authority::postgres
