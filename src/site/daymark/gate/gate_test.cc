#include "daymark/gate/gate.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/cbor/errors.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate_fixture_testing.h"
#include "daymark/gate/gate_testing.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/net/errors.h"

namespace daymark::gate {
namespace {

TEST_F(GateTest, AnApprovedProgramRuns) {
  license();
  const auto status = run("touch $D/ran; exit 7");
  ASSERT_EQ(governor::testing::verdict(status), "ok");
  EXPECT_EQ(*status, 7);
  EXPECT_TRUE(workshop.has("ran"));
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "ended"}));
}

TEST_F(GateTest, ThePermitEndsWithTheWork) {
  license();
  ASSERT_TRUE(run("exit 0"));
  // The GPU is free again, so another job gets it at once.
  ASSERT_TRUE(run("exit 0"));
}

TEST_F(GateTest, AnUnapprovedProgramIsNotStarted) {
  approve({{"other", crypto::sha256(bytes_of("other"))}});
  license();
  const auto status = run("touch $D/ran");
  EXPECT_EQ(governor::testing::verdict(status), "gov_program");
  EXPECT_FALSE(workshop.has("ran"));
  EXPECT_TRUE(notes.empty());
}

TEST_F(GateTest, AProgramThatChangedIsNotStarted) {
  approve({{"trainer", crypto::sha256(bytes_of("the trainer that was approved"))}});
  license();
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "gov_program");
  EXPECT_FALSE(workshop.has("ran"));
}

TEST_F(GateTest, WithoutAListTheChipRefusesWhereItWantsOne) {
  license();
  options.programs_file.clear();
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "gov_program");
  EXPECT_FALSE(workshop.has("ran"));
}

TEST_F(GateTest, AListThatIsNotTheLicencesProvesNothing) {
  license();
  // A user with write access to the list adds a program.
  approve({{"trainer", testing::digest_of_file(workshop.trainer())},
           {"mine", crypto::sha256(bytes_of("mine"))}});
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "gov_program");
  EXPECT_FALSE(workshop.has("ran"));
}

/// The licence names one list, the current policy another, and a pending policy a third.
class SeveralLists : public GateTest {
 protected:
  void SetUp() override {
    GateTest::SetUp();
    license();
    trainer_ = {"trainer", testing::digest_of_file(workshop.trainer())};
    order({trainer_, {"second", Digest{2}}}, "policy.cbor");
    device.live(world.charter().bounds.notice + hours(1));
    order({trainer_, {"third", Digest{3}}}, "next.cbor");
    write_list({trainer_, {"nobody's", Digest{4}}}, "other.cbor");
  }

  void write_list(const std::vector<order::Program>& programs, const std::string& name) const {
    ASSERT_TRUE(write_file(workshop.path(name), testing::encoded_list(programs)));
  }

  void order(const std::vector<order::Program>& programs, const std::string& name) {
    device.wait(seconds(1));
    const auto done = device.apply(world.prove(world.policy(programs), {"owner", "regulator-a"}));
    ASSERT_EQ(governor::testing::verdict(done), "ok");
    write_list(programs, name);
  }

  order::Program trainer_;
};

TEST_F(SeveralLists, EachThatIsAskedForIsShown) {
  EXPECT_EQ(governor::testing::verdict(run("exit 0")), "gov_program") << "the policy's is missing";
  options.more_programs_files = {workshop.path("policy.cbor")};
  EXPECT_EQ(governor::testing::verdict(run("exit 0")), "ok");
  options.more_programs_files = {workshop.path("next.cbor")};
  EXPECT_EQ(governor::testing::verdict(run("exit 0")), "ok") << "what waits approves at once";
  options.more_programs_files = {workshop.path("other.cbor")};
  EXPECT_EQ(governor::testing::verdict(run("exit 0")), "gov_program");
}

TEST_F(SeveralLists, AJobContinuesWhenTheNextListTakesEffect) {
  options.more_programs_files = {workshop.path("other.cbor"), workshop.path("policy.cbor"),
                                 workshop.path("next.cbor")};
  options.duration = hours(12);
  clock.step = hours(1);
  const UnixMillis start = world.now;
  governor::Client client([&](ByteView request) -> Outcome<std::vector<Byte>> {
    device.range();
    if (world.now - start > days(4)) workshop.write("done", "");
    return device.exchange(request);
  });
  const GatePeers peers{&client, &clock, &random,
                        [&](const GateNote& note) { notes.push_back(note); }};
  options.command = workshop.command("while [ ! -e $D/done ]; do sleep 0.002; done; exit 0");
  EXPECT_EQ(governor::testing::verdict(run_gate(options, peers, stop)), "ok");
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "ended"}));
}

/// A program can be added to the next list without being restarted.
TEST_F(SeveralLists, AListThatComesWhileTheProgramRunsIsRead) {
  options.more_programs_files = {workshop.path("policy.cbor"), workshop.path("late.cbor")};
  write_list({{"nobody's", Digest{4}}}, "late.cbor");
  options.duration = hours(12);
  clock.step = hours(1);
  const UnixMillis start = world.now;
  governor::Client client([&](ByteView request) -> Outcome<std::vector<Byte>> {
    device.range();
    if (world.now - start > days(1)) write_list({trainer_, {"third", Digest{3}}}, "late.cbor");
    if (world.now - start > days(4)) workshop.write("done", "");
    return device.exchange(request);
  });
  const GatePeers peers{&client, &clock, &random,
                        [&](const GateNote& note) { notes.push_back(note); }};
  options.command = workshop.command("while [ ! -e $D/done ]; do sleep 0.002; done; exit 0");
  EXPECT_EQ(governor::testing::verdict(run_gate(options, peers, stop)), "ok");
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "ended"}));
}

/// A governor of the first release rejects a request with more than two proofs.
TEST_F(SeveralLists, AnOldGovernorGetsTheTwoThatItAsksFor) {
  options.more_programs_files = {workshop.path("other.cbor"), workshop.path("next.cbor"),
                                 workshop.path("policy.cbor")};
  std::vector<std::size_t> offered;
  governor::Client client([&](ByteView request) -> Outcome<std::vector<Byte>> {
    cbor::Reader reader(request);
    const auto op = governor::read_op(reader);
    if (!op || *op != governor::Op::permit) return device.exchange(request);
    const auto asked = governor::read_permit_request(reader);
    offered.push_back(asked ? asked->proof_count : 0);
    if (offered.back() <= 2) return device.exchange(request);
    std::vector<Byte> space(governor::response_size_max);
    const auto refusal = governor::write_refusal(Error{errc::cbor_length}, space);
    return std::vector<Byte>(refusal->begin(), refusal->end());
  });
  options.command = workshop.command("exit 0");
  const GatePeers peers{&client, &clock, &random, {}};
  EXPECT_EQ(governor::testing::verdict(run_gate(options, peers, stop)), "ok");
  EXPECT_EQ(offered, (std::vector<std::size_t>{4, 2}));
}

/// A server with a signed model, which is listed like a program.
class ServedGate : public GateTest {
 protected:
  void SetUp() override {
    GateTest::SetUp();
    options.model = {"llama", crypto::sha256(bytes_of("the signed statement"))};
    trainer = {"trainer", testing::digest_of_file(workshop.trainer())};
    model = {"llama 405B", options.model->statement};
  }

  order::Program trainer;
  order::Program model;
};

TEST_F(ServedGate, ProgramAndModelAreBothApproved) {
  approve({trainer, model});
  license();
  EXPECT_EQ(governor::testing::verdict(run("exit 0")), "ok");
  approve({trainer});
  license();
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "gate_model_unlisted");
  EXPECT_TRUE(run_with_another_job()) << "no permit is left behind";
  approve({model});
  license();
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "gov_program");
  EXPECT_FALSE(workshop.has("ran"));
}

TEST_F(ServedGate, ThePermitNamesTheModelAndIsRenewed) {
  approve({trainer, model});
  license();
  options.duration = hours(4);
  clock.step = hours(1);
  std::vector<Digest> shown;
  governor::Client client([&](ByteView request) {
    cbor::Reader reader(request);
    const auto op = governor::read_op(reader);
    if (op && *op == governor::Op::permit) {
      shown.push_back(governor::read_permit_request(reader)->program);
    }
    device.range();
    if (shown.size() == 8) workshop.write("done", "");
    return device.exchange(request);
  });
  options.command = workshop.command("while [ ! -e $D/done ]; do sleep 0.002; done; exit 0");
  const GatePeers peers{&client, &clock, &random, {}};
  EXPECT_EQ(governor::testing::verdict(run_gate(options, peers, stop)), "ok");
  ASSERT_GE(shown.size(), 8U);
  for (std::size_t i = 0; i < shown.size(); ++i)
    EXPECT_EQ(shown[i], i % 2 == 0 ? trainer.digest : model.digest);
}

TEST_F(GateTest, ABrokenListIsNamed) {
  license();
  auto list = read_file(options.programs_file, 65'536);
  ASSERT_TRUE(list);
  list->push_back(0);
  ASSERT_TRUE(write_file(options.programs_file, *list));
  const auto status = run("touch $D/ran");
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().subject, options.programs_file);
  options.programs_file = workshop.path("nothing");
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "file_not_opened");
  EXPECT_FALSE(workshop.has("ran"));
  EXPECT_TRUE(exchanges.empty()) << "the chip was not asked";
}

TEST_F(GateTest, AProgramThatIsNotThereIsNamed) {
  license();
  options.command = {workshop.path("nothing")};
  EXPECT_EQ(governor::testing::verdict(run_command()), "gate_program_not_found");
}

TEST_F(GateTest, TheLicencesLimitsHold) {
  license();
  options.world_size = 65;
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "gov_cluster");
  options.world_size = 64;
  options.job_class = 1;
  EXPECT_EQ(governor::testing::verdict(run("touch $D/ran")), "gov_job_class");
  EXPECT_FALSE(workshop.has("ran"));
}

TEST_F(GateTest, RenewsAtHalfOfThePermitsLife) {
  license();
  options.duration = hours(4);
  clock.step = minutes(3);
  on_note = [&](GateEvent event) {
    if (event == GateEvent::started) exchanges.clear();
  };
  const auto status = run("i=0; while [ $i -lt 150 ]; do i=$((i+1)); sleep 0.002; done; exit 0");
  ASSERT_EQ(governor::testing::verdict(status), "ok");
  ASSERT_GE(exchanges.size(), 3U) << "renewals and the end";
  exchanges.pop_back();
  for (std::size_t i = 1; i < exchanges.size(); ++i) {
    const Millis gap = exchanges[i] - exchanges[i - 1];
    EXPECT_GE(gap, hours(2));
    EXPECT_LE(gap, hours(2) + minutes(12));
  }
}

TEST_F(GateTest, AJobIsFrozenWhenThePermitEndsAndResumedWithTheNext) {
  license();
  options.duration = hours(4);
  std::string at_pause;
  on_note = [&](GateEvent event) {
    if (event == GateEvent::started) {
      EXPECT_TRUE(workshop.wait_for("beats"));
      silent = true;
    }
    if (event == GateEvent::paused) {
      at_pause = workshop.read("beats");
      std::this_thread::sleep_for(std::chrono::milliseconds(40));
      EXPECT_EQ(workshop.read("beats"), at_pause) << "it is frozen";
      silent = false;
    }
    if (event == GateEvent::resumed) workshop.write("done", "");
  };
  const TickMillis before = device.tick;
  const auto status = run(beating);
  ASSERT_EQ(governor::testing::verdict(status), "ok");
  EXPECT_EQ(*status, 3) << "nothing was lost";
  EXPECT_TRUE(workshop.has("saved")) << "it was asked to save";
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "paused", "resumed", "ended"}));
  EXPECT_EQ(notes[1].reason, errc::net_unreachable);
  EXPECT_GE(notes[1].time - notes[0].time, hours(4) - minutes(10)) << "not before its end";
  EXPECT_LE(notes[1].time - notes[0].time, hours(5));
  EXPECT_GT(device.tick - before, hours(4));
}

TEST_F(GateTest, AShortSilenceInterruptsNothing) {
  license();
  options.duration = hours(4);
  on_note = [&](GateEvent event) {
    if (event == GateEvent::started) silent = true;
  };
  // The governor is unreachable for the first three hours of a four-hour permit.
  const TickMillis start = device.tick;
  options.command = workshop.command("i=0; while [ ! -e $D/done ]; do sleep 0.002; done; exit 0");
  governor::Client client([&](ByteView request) -> Outcome<std::vector<Byte>> {
    if (device.tick - start > hours(3)) silent = false;
    if (device.tick - start > hours(9)) workshop.write("done", "");
    if (silent) return refuse(errc::net_unreachable, "governor");
    device.range();
    return device.exchange(request);
  });
  const GatePeers peers{&client, &clock, &random, [&](const GateNote& note) {
                          notes.push_back(note);
                          on_note(note.event);
                        }};
  const auto status = run_gate(options, peers, stop);
  ASSERT_EQ(governor::testing::verdict(status), "ok");
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "ended"}));
}

TEST_F(GateTest, ASuspensionPausesWithItsReasonAndItsEndResumes) {
  license();
  clock.step = hours(1);
  const auto stopped = device.apply(
      world.prove(world.suspend_chip(device.target(), hours(12)), {"owner", "regulator-a"}));
  ASSERT_EQ(governor::testing::verdict(stopped), "ok");
  const UnixMillis binds = stopped->content.binds_at;
  const UnixMillis ends = stopped->content.ends_at;
  on_note = [&](GateEvent event) {
    if (event == GateEvent::resumed) workshop.write("done", "");
  };
  const auto status = run(beating);
  ASSERT_EQ(governor::testing::verdict(status), "ok");
  EXPECT_EQ(*status, 3);
  ASSERT_EQ(events(), (std::vector<std::string>{"started", "paused", "resumed", "ended"}));
  EXPECT_EQ(entry_of(notes[1].reason).name, "gov_suspended");
  EXPECT_LE(notes[1].time, binds + hours(3)) << "stood still when the suspension began";
  EXPECT_GE(notes[1].time, binds - hours(3)) << "and not before";
  EXPECT_GE(notes[2].time, ends);
}

TEST_F(GateTest, DeathBySignalIsTheStatus) {
  license();
  const auto status = run("kill -KILL $$");
  ASSERT_TRUE(status);
  EXPECT_EQ(*status, 137);
  EXPECT_EQ(events().back(), "ended");
}

TEST_F(GateTest, StopAsksTheProgramToEnd) {
  license();
  on_note = [&](GateEvent event) {
    if (event != GateEvent::started) return;
    EXPECT_TRUE(workshop.wait_for("ready"));
    stop = true;
  };
  const auto status = run("trap 'exit 4' TERM; touch $D/ready; while :; do sleep 0.01; done");
  ASSERT_TRUE(status);
  EXPECT_EQ(*status, 4);
}

TEST_F(GateTest, StopKillsAProgramThatIgnoresSigterm) {
  license();
  options.ending = Millis{50};
  on_note = [&](GateEvent event) {
    if (event != GateEvent::started) return;
    EXPECT_TRUE(workshop.wait_for("ready"));
    stop = true;
  };
  const auto status = run("trap '' TERM; touch $D/ready; while :; do sleep 0.01; done");
  ASSERT_TRUE(status);
  EXPECT_EQ(*status, 137);
}

TEST_F(GateTest, StopTerminatesAFrozenJob) {
  license();
  options.duration = hours(4);
  on_note = [&](GateEvent event) {
    EXPECT_TRUE(workshop.wait_for("beats"));
    silent = true;
    if (event == GateEvent::paused) stop = true;
  };
  const auto status = run("trap 'exit 6' TERM; while :; do echo >>$D/beats; sleep 0.002; done");
  ASSERT_TRUE(status);
  EXPECT_EQ(*status, 6);
}

TEST_F(GateTest, AnObservedChipLetsEverythingRun) {
  // The GPU is enrolled but has no licence, so it is in observe-only mode.
  EXPECT_EQ(device.standing(), governor::Standing::observing);
  const auto status = run("exit 0");
  EXPECT_EQ(governor::testing::verdict(status), "ok");
}

TEST(GateEvents, HaveTheirNames) {
  EXPECT_EQ(name_of(GateEvent::started), "started");
  EXPECT_EQ(name_of(GateEvent::paused), "paused");
  EXPECT_EQ(name_of(GateEvent::resumed), "resumed");
  EXPECT_EQ(name_of(GateEvent::ended), "ended");
}

}  // namespace
}  // namespace daymark::gate
