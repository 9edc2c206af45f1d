#include "daymark/agent/metering/live_meter.h"

#include <gtest/gtest.h>

#include "daymark/agent/agent_testing.h"
#include "daymark/base/manual_clock.h"
#include "daymark/device/errors.h"

namespace daymark::agent {
namespace {

using governor::testing::verdict;

/// Two chips of one board; the first can be pulled out.
class Board final : public device::Driver {
 public:
  explicit Board(const bool& there) : there_(there) {}

  [[nodiscard]] std::string_view name() const override { return "board"; }

  [[nodiscard]] unsigned chips() const override { return there_ ? 2 : 1; }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned chip) override {
    device::Identity out;
    out.serial = "7";
    out.uuid = chip + 1 == chips() ? "b" : "a";
    return out;
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    if (chip >= chips()) return refuse(errc::device_lost, "board");
    usage::Sample out;
    out.watts = identify(chip)->uuid == "b" ? 300 : 100;
    out.busy = 1;
    return out;
  }

 private:
  const bool& there_;
};

class LiveMeterTest : public ::testing::Test {
 protected:
  LiveMeter meter() {
    usage::AccountOptions account;
    account.peak_tera_ops = 1000;
    LiveMeterOptions options;
    options.chips.push_back({"b", account});
    options.open = [this]() -> Outcome<Drivers> {
      ++opened;
      if (!installed) return refuse(errc::device_library_missing, "board");
      Drivers out;
      out.push_back(std::make_unique<Board>(there));
      return out;
    };
    options.job = [this](device::Driver& /*driver*/, unsigned /*chip*/) { return job; };
    auto made = LiveMeter::create(std::move(options), clock);
    EXPECT_TRUE(made);
    return *std::move(made);
  }

  /// One sample, and what became of it.
  static std::string sampled(LiveMeter& meter) {
    meter.sample();
    const auto taken = meter.take(0, {});
    return taken && !taken->empty() ? "usage" : std::string(verdict(taken));
  }

  void pass(LiveMeter& meter, int count) {
    for (int i = 0; i < count; ++i) {
      world.now = world.now + seconds(1);
      meter.sample();
    }
  }

  bool there = true;
  bool installed = true;
  JobId job;
  int opened = 0;
  order::testing::World world;
  ManualClock clock{&world.now};
};

TEST_F(LiveMeterTest, HandsOutMinutesOfTheRightChip) {
  const UnixMillis began = world.now;
  LiveMeter live = meter();
  EXPECT_EQ(sampled(live), "ok");
  pass(live, 59);
  EXPECT_TRUE(live.take(0, {})->empty());
  pass(live, 61);
  const auto usage = live.take(0, {}).value();
  ASSERT_EQ(usage.size(), 2U);
  EXPECT_EQ(usage[0].start, began);
  EXPECT_EQ(usage[1].end, began + minutes(2));
  EXPECT_EQ(usage[1].use.joules.value, 18'000U);
  EXPECT_TRUE(live.take(0, {})->empty());
}

TEST_F(LiveMeterTest, CutsWhereAnotherJobBegins) {
  const UnixMillis began = world.now;
  const JobId gate{{9}};
  LiveMeter live = meter();
  pass(live, 20);
  job.bytes[0] = 1;
  pass(live, 20);
  job.bytes[0] = 2;
  pass(live, 3);
  job.bytes[0] = 1;
  pass(live, 12);
  live.close();
  const auto usage = live.take(0, gate).value();
  ASSERT_EQ(usage.size(), 4U);
  EXPECT_EQ(usage[0].job, gate) << "time of no job";
  EXPECT_EQ(usage[0].end, began + seconds(21));
  EXPECT_EQ(usage[1].job.bytes[0], 1);
  EXPECT_EQ(usage[1].end, began + seconds(41));
  EXPECT_EQ(usage[2].job.bytes[0], 2) << "it counts for ten seconds, however short it was";
  EXPECT_EQ(usage[2].end, began + seconds(51));
  EXPECT_EQ(usage[3].end, began + seconds(55));
}

TEST_F(LiveMeterTest, FindsAChipAgainWhoseNumberChanged) {
  LiveMeter live = meter();
  EXPECT_EQ(sampled(live), "ok");
  world.now = world.now + seconds(1);
  there = false;
  EXPECT_EQ(sampled(live), "device_lost");
  EXPECT_FALSE(live.look(0));
  pass(live, 60);
  EXPECT_EQ(live.take(0, {})->at(0).use.joules.value, 18'000U);
  EXPECT_EQ(live.look(0)->identity.uuid, "b");
  EXPECT_EQ(opened, 2);
}

TEST_F(LiveMeterTest, LooksForWhatIsMissingLessAndLessOften) {
  installed = false;
  LiveMeter live = meter();
  EXPECT_EQ(sampled(live), "device_library_missing");
  pass(live, 3600);
  EXPECT_LT(opened, 25);
  installed = true;
  pass(live, 300);
  EXPECT_TRUE(live.look(0));
}

TEST_F(LiveMeterTest, RecordsAGapAtThePeakWhileTheLibraryIsMissing) {
  installed = false;
  const UnixMillis began = world.now;
  LiveMeter live = meter();
  pass(live, 70);
  const auto minute = live.take(0, {}).value();
  ASSERT_EQ(minute.size(), 1U) << "the record must not wait for the library";
  EXPECT_EQ(minute[0].start, began);
  EXPECT_EQ(minute[0].use.ops_low.value, 0U);
  EXPECT_EQ(minute[0].use.ops_high.value, 60'000U);
  live.close();
  EXPECT_EQ(live.take(0, {})->at(0).end, began + seconds(70));
}

TEST_F(LiveMeterTest, RunsByItselfAndTellsWhatFailed) {
  installed = false;
  const MeterReading reading = reading_of(std::make_shared<RunningMeter>(meter()), 0);
  std::string said = "ok";
  for (int i = 0; i < 500 && said == "ok"; ++i) {
    said = verdict(reading({}));
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  EXPECT_EQ(said, "device_library_missing");
}

}  // namespace
}  // namespace daymark::agent
