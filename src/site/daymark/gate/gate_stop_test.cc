// How `gate run` signals, drains and freezes a job.
#include <chrono>
#include <thread>
#include <utility>

#include "daymark/gate/errors.h"
#include "daymark/gate/gate_fixture_testing.h"

namespace daymark::gate {
namespace {

/// Objects for as long as `objects` is set.
class Objector final : public JobWatch {
 public:
  void begin(pid_t group) override { job = group; }

  Outcome<void> look() override {
    return objects ? refuse(errc::gate_code_unlisted, "/lib/other.so", "5c1f") : Outcome<void>{};
  }

  pid_t job = 0;
  std::atomic<bool> objects = false;
};

TEST_F(GateTest, AnObjectionFreezesTheJobAndReleasesItsPermit) {
  license();
  Objector watch;
  governor::Client client([this](ByteView request) {
    device.range();
    return device.exchange(request);
  });
  const auto take = [&](const GateNote& note) {
    notes.push_back(note);
    if (note.event == GateEvent::started) {
      EXPECT_TRUE(workshop.wait_for("beats"));
      watch.objects = true;
    }
    if (note.event == GateEvent::paused) {
      const std::string before = workshop.read("beats");
      std::this_thread::sleep_for(std::chrono::milliseconds(40));
      EXPECT_EQ(workshop.read("beats"), before) << "it is frozen";
      EXPECT_TRUE(run_with_another_job()) << "the chip is free for others";
      watch.objects = false;
    }
    if (note.event == GateEvent::resumed) workshop.write("done", "");
  };
  GatePeers peers{&client, &clock, &random, take};
  peers.watches = {&watch};
  options.command = workshop.command(beating);
  const auto status = run_gate(options, peers, stop);
  ASSERT_EQ(governor::testing::verdict(status), "ok");
  EXPECT_EQ(*status, 3) << "nothing was lost";
  EXPECT_GT(watch.job, 0);
  EXPECT_TRUE(workshop.has("saved"));
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "paused", "resumed", "ended"}));
  EXPECT_EQ(notes[1].reason, errc::gate_code_unlisted);
  EXPECT_EQ(notes[1].subject, "/lib/other.so");
  EXPECT_EQ(notes[1].detail, "5c1f");
}

TEST_F(GateTest, AnObjectionFreezesTheJobAtOnceEvenIfItClears) {
  license();
  options.drain = minutes(5);

  class BriefObjector final : public JobWatch {
   public:
    void begin(pid_t /*group*/) override {}

    Outcome<void> look() override {
      return std::exchange(is_first_, false) ? refuse(errc::gate_code_unlisted, "/lib/other.so")
                                             : Outcome<void>{};
    }

   private:
    bool is_first_ = true;
  } watch;

  watches = {&watch};
  clock.step = seconds(1);
  on_note = [&](GateEvent event) {
    if (event == GateEvent::resumed) workshop.write("done", "");
  };
  EXPECT_EQ(run(without_handler).value(), 3);
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "paused", "resumed", "ended"}));
}

TEST_F(GateTest, AProgramWithoutAHandlerIsFrozenAfterTheDrainAndNotKilled) {
  license();
  options.duration = hours(1);
  options.drain = Millis{400};
  auto silent_since = std::chrono::steady_clock::now();
  on_note = [&](GateEvent event) {
    if (event == GateEvent::started) {
      silent = true;
      silent_since = std::chrono::steady_clock::now();
    }
    if (event == GateEvent::paused) {
      EXPECT_GE(std::chrono::steady_clock::now() - silent_since, std::chrono::milliseconds(400));
      silent = false;
    }
    if (event == GateEvent::resumed) workshop.write("done", "");
  };
  EXPECT_EQ(run(without_handler).value(), 3) << "SIGUSR1 would make it 138";
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "paused", "resumed", "ended"}));
}

TEST_F(GateTest, RepeatedRefusalsNeitherSignalAgainNorExtendTheDrain) {
  license();
  options.duration = hours(1);
  options.drain = Millis{300};
  on_note = [&](GateEvent event) {
    if (event == GateEvent::started) silent = workshop.wait_for("ready");
    if (event == GateEvent::paused) silent = false;
    if (event == GateEvent::resumed) workshop.write("done", "");
  };
  EXPECT_EQ(
      run(std::string("trap 'echo >>$D/signals' USR1; touch $D/ready; ") + without_handler).value(),
      3);
  EXPECT_EQ(workshop.read("signals"), "\n");
}

TEST_F(GateTest, ALauncherThatWouldForwardTheSignalDoesNotGetIt) {
  license();
  options.duration = hours(1);
  options.drain = Millis{300};
  on_note = [&](GateEvent event) {
    if (event == GateEvent::started) silent = workshop.wait_for("ready");
    if (event == GateEvent::paused) silent = false;
    if (event == GateEvent::resumed) workshop.write("done", "");
  };
  const std::string launcher =
      "printf mpirun.openmpi >/proc/$$/comm; trap 'exit 9' USR1; touch $D/ready; ";
  EXPECT_EQ(run(launcher + without_handler).value(), 3);
}

TEST_F(GateTest, APermitDuringTheDrainCancelsTheStop) {
  license();
  options.duration = hours(1);
  options.drain = seconds(2);
  clock.step = minutes(5);
  on_note = [&](GateEvent event) {
    if (event == GateEvent::started) silent = workshop.wait_for("ready");
    if (event == GateEvent::paused) stop = true;
  };
  on_exchange = [&] { silent = silent && !workshop.has("saved"); };
  // The job outlives the drain time, so it would be frozen if the stop were still pending.
  const auto status =
      run("trap 'touch $D/saved' USR1; touch $D/ready; "
          "until [ -e $D/saved ]; do sleep 0.01; done; sleep 2.2; exit 3");
  EXPECT_EQ(status.value(), 3);
  EXPECT_EQ(events(), (std::vector<std::string>{"started", "ended"}));
}

}  // namespace
}  // namespace daymark::gate
