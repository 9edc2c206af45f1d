#include "daymark/watch/outbox.h"

#include <filesystem>
#include <set>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/crypto/random.h"

namespace daymark::watch {
namespace {

using Lines = std::vector<std::string>;

struct WatchOutbox : ::testing::Test {
  [[nodiscard]] Outbox reopened(const Lines& destinations = {"mail"}) const {
    return Outbox::open(file, destinations).value();
  }

  [[nodiscard]] Lines delivered(const std::string& destination = "mail") const {
    Lines out;
    EXPECT_TRUE(reopened({destination}).deliver(destination, [&](const nlohmann::json& one) {
      out.push_back(one.value("status", "") + " " + one.value("subject", ""));
      return Outcome<void>{};
    }));
    return out;
  }

  void find(const std::vector<Event>& conditions) const {
    reopened().update("source", conditions, now);
  }

  TemporaryDirectory directory = TemporaryDirectory::make().value();
  std::string file = directory.path() + "/outbox.json";
  UnixMillis now{1'800'000'000'000};
  Event host{EventKind::silent_host, "node1", "It is silent."};
};

TEST_F(WatchOutbox, AConditionIsReportedOnceAndThenResolved) {
  find({host});
  find({host});
  EXPECT_EQ(delivered(), Lines{"firing node1"});
  reopened().update("another", {}, now);
  EXPECT_EQ(delivered(), Lines{});
  find({});
  EXPECT_EQ(delivered(), Lines{"resolved node1"});
}

TEST_F(WatchOutbox, AConditionThatEndedDuringAnOutageIsStillReported) {
  find({host});
  find({});
  EXPECT_EQ(delivered(), Lines{"firing node1"});
}

TEST_F(WatchOutbox, AShortFailureIsNotReported) {
  host.delay = minutes(10);
  find({host});
  find({});
  now = now + minutes(9);
  find({host});
  now = now + minutes(9);
  find({host});
  EXPECT_EQ(delivered(), Lines{});
  now = now + minutes(1);
  find({host});
  EXPECT_EQ(delivered(), Lines{"firing node1"});
}

TEST_F(WatchOutbox, AClockThatWasAheadDoesNotPostponeAFailure) {
  host.delay = minutes(10);
  for (const Millis step : {days(400), -days(400), minutes(10)}) {
    now = now + step;
    find({host});
  }
  EXPECT_EQ(delivered(), Lines{"firing node1"});
}

TEST_F(WatchOutbox, AnEventThatCannotBeSavedIsDeliveredOnceAndSavedLater) {
  Outbox outbox = reopened();
  std::filesystem::remove_all(directory.path());
  int sent = 0;
  for (int round = 0; round < 2; ++round) {
    EXPECT_FALSE(outbox.add(host, now));
    EXPECT_TRUE(outbox.deliver("mail", [&](const nlohmann::json&) {
      ++sent;
      return Outcome<void>{};
    }));
  }
  EXPECT_EQ(sent, 1);
  ASSERT_TRUE(make_folder(directory.path()));
  EXPECT_TRUE(outbox.save());
  EXPECT_EQ(reopened().current().size(), 1U);
}

TEST_F(WatchOutbox, ADeadlineIsRepeatedAsItComesNear) {
  host.deadline = now + days(90);
  std::vector<int> reminded;
  for (int left = 90; left > -3; --left, now = now + days(1)) {
    find({host});
    if (!delivered().empty()) reminded.push_back(left);
  }
  EXPECT_EQ(reminded, (std::vector{90, 30, 7, 1, 0}));
}

TEST_F(WatchOutbox, ARunWithoutADestinationLosesNothingForIt) {
  EXPECT_EQ(delivered(), Lines{});
  ASSERT_TRUE(reopened({}).add(host, now));
  now = now + days(2);
  reopened({}).update("source", {}, now);
  EXPECT_EQ(delivered("new"), Lines{});
  EXPECT_EQ(delivered(), Lines{"firing node1"});
}

TEST_F(WatchOutbox, EveryEventArrivesDespiteFailuresAndRestarts) {
  crypto::SeededRandom random(66);
  std::set<std::string> arrived;
  const Deliver unreliable = [&](const nlohmann::json& one) -> Outcome<void> {
    if (random.draw<1>()[0] % 2 == 0) return refuse(errc::internal, {});
    arrived.insert("firing " + one.value("subject", ""));
    return {};
  };
  for (int i = 0; i < 40; ++i) {
    ASSERT_TRUE(reopened().add({EventKind::restriction, std::to_string(i), {}}, now));
    static_cast<void>(reopened().deliver("mail", unreliable));
  }
  for (const std::string& line : delivered())
    arrived.insert(line);
  EXPECT_EQ(arrived.size(), 40U);
}

TEST_F(WatchOutbox, ADamagedFileIsRefusedAndKept) {
  for (const char* const text : {"", "[]", R"({"events": {"a": 1}, "queues": {}})",
                                 R"({"events": {}, "queues": {"mail": [{}]}})"}) {
    ASSERT_TRUE(write_text(file, text));
    EXPECT_EQ(Outbox::open(file, {}).error().subject, file);
    EXPECT_EQ(read_text(file).value(), text);
  }
}

}  // namespace
}  // namespace daymark::watch
