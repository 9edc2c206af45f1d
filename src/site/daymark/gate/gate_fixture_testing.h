// A fixture that runs programs under the gate, against a governor in memory.
#pragma once

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/gate/gate.h"
#include "daymark/gate/gate_testing.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/net/errors.h"

namespace daymark::gate {

using governor::testing::Device;
using governor::testing::World;

/// Advances the simulated device by one step at each tick.
class StepClock final : public Clock {
 public:
  explicit StepClock(Device& device) : device_(device) {}

  [[nodiscard]] UnixMillis now() override { return device_.world.now; }

  [[nodiscard]] TickMillis tick() override {
    device_.wait(step);
    return device_.tick;
  }

  Millis step = minutes(10);

 private:
  Device& device_;
};

/// Runs the gate against a real governor in memory, which can be made unreachable.
class GateTest : public ::testing::Test {
 protected:
  World world;
  Device device{world};
  StepClock clock{device};
  testing::Workshop workshop;
  crypto::SeededRandom random{5};
  std::atomic<bool> stop{false};
  bool silent = false;                ///< The governor is unreachable.
  std::vector<TickMillis> exchanges;  ///< The time of each request.
  std::vector<GateNote> notes;
  std::function<void(GateEvent)> on_note;  ///< Called for each event.
  std::function<void()> on_exchange;
  std::vector<JobWatch*> watches;
  GateOptions options;

  void SetUp() override {
    device.enrol();
    device.range();
    options.poll = Millis{3};
    options.drain = Millis{30};
    options.programs_file = workshop.path("programs.cbor");
    approve({{"trainer", testing::digest_of_file(workshop.trainer())}});
  }

  /// Writes the list, and remembers its root for license().
  void approve(const std::vector<order::Program>& programs) {
    const std::vector<Byte> list = testing::encoded_list(programs);
    ASSERT_TRUE(write_file(options.programs_file, list));
    root_ = ApprovedPrograms::parse(list)->root();
  }

  void license() {
    governor::testing::Terms terms;
    terms.program_root = root_;
    device.license(terms);
  }

  Outcome<int> run(const std::string& script) {
    options.command = workshop.command(script);
    return run_command();
  }

  Outcome<int> run_command() {
    governor::Client client([this](ByteView request) { return answer(request); });
    const GatePeers peers{&client, &clock, &random, [this](const GateNote& note) { take(note); },
                          watches};
    return run_gate(options, peers, stop);
  }

  /// Whether the GPU permits another job now. That job exits at once.
  [[nodiscard]] bool run_with_another_job() {
    governor::Client client([this](ByteView request) { return device.exchange(request); });
    GateOptions other;
    other.programs_file = options.programs_file;
    other.poll = options.poll;
    other.command = workshop.command("exit 0");
    crypto::SeededRandom dice{77};
    const std::atomic<bool> goes_on{false};
    return run_gate(other, {&client, &clock, &dice, {}}, goes_on).has_value();
  }

  [[nodiscard]] std::vector<std::string> events() const {
    std::vector<std::string> out;
    out.reserve(notes.size());
    for (const GateNote& note : notes)
      out.emplace_back(name_of(note.event));
    return out;
  }

 private:
  Outcome<std::vector<Byte>> answer(ByteView request) {
    exchanges.push_back(device.tick);
    if (on_exchange) on_exchange();
    if (silent) return refuse(errc::net_unreachable, "governor");
    device.range();
    return device.exchange(request);
  }

  void take(const GateNote& note) {
    notes.push_back(note);
    if (on_note) on_note(note.event);
  }

  Digest root_{};
};

/// Appends to "$D/beats" until "$D/done" exists, and creates "$D/saved" on SIGUSR1.
inline constexpr const char* beating =
    "trap 'touch $D/saved' USR1; while [ ! -e $D/done ]; do echo >>$D/beats; sleep 0.002; done; "
    "exit 3";

/// Exits with 3 once "$D/done" exists, or with 1 after at least 20 seconds.
inline constexpr const char* without_handler =
    "for i in $(seq 2000); do [ -e $D/done ] && exit 3; sleep 0.01; done; exit 1";

}  // namespace daymark::gate
