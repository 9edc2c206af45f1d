#include <atomic>
#include <thread>

#include <gtest/gtest.h>

#include "daymark/agent/metering/live_meter.h"
#include "daymark/agent/metering/metering_state.h"
#include "daymark/base/manual_clock.h"
#include "daymark/device/errors.h"

namespace daymark::agent {
namespace {

enum class Fault : unsigned char { none, lost, overdue, blocks, removed };

/// The two GPUs of one vendor, as the test controls them.
struct Rack {
  std::string vendor;
  std::array<std::atomic<Fault>, 2> faults{};
  std::array<std::atomic<int>, 2> samples{};
  std::atomic<int> opened = 0;
  std::atomic<int> open_now = 0;
  std::atomic<int> blocked = 0;
};

/// Like NVML, it reports tensor activity only from the second sample of a GPU.
class RackDriver final : public device::Driver {
 public:
  RackDriver(Rack& rack, std::stop_token stop) : rack_(rack), stop_(std::move(stop)) {
    ++rack_.opened;
    ++rack_.open_now;
  }

  RackDriver(const RackDriver&) = delete;
  RackDriver& operator=(const RackDriver&) = delete;
  RackDriver(RackDriver&&) = delete;
  RackDriver& operator=(RackDriver&&) = delete;

  ~RackDriver() override { --rack_.open_now; }

  [[nodiscard]] std::string_view name() const override { return rack_.vendor; }

  [[nodiscard]] unsigned chips() const override {
    return rack_.faults[1] == Fault::removed ? 1 : 2;
  }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned chip) override {
    DAYMARK_CHECK(respond(chip));
    device::Identity out;
    out.vendor = rack_.vendor;
    out.uuid = rack_.vendor + std::to_string(chip);
    out.parts = {{"", out.uuid, ""}, {"", out.uuid + "-die", ""}};
    return out;
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    DAYMARK_CHECK(respond(chip));
    usage::Sample out;
    out.busy = 0;
    if (std::exchange(was_sampled_.at(chip), true)) out.tensor_active = 0;
    ++rack_.samples.at(chip);
    return out;
  }

 private:
  [[nodiscard]] Outcome<void> respond(unsigned chip) {
    const std::atomic<Fault>& fault = rack_.faults.at(chip);
    if (fault == Fault::blocks) ++rack_.blocked;
    while (fault == Fault::blocks && !stop_.stop_requested())
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    if (fault == Fault::none) return {};
    return refuse(fault == Fault::overdue ? errc::device_hanging : errc::device_lost, "rack");
  }

  Rack& rack_;
  std::stop_token stop_;
  std::array<bool, 2> was_sampled_{};
};

bool becomes_true(const std::function<bool()>& condition) {
  for (int i = 0; i < 50'000 && !condition(); ++i)
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  return condition();
}

class MeterSourcesTest : public ::testing::Test {
 protected:
  MeterSourcesTest() {
    account.peak_tera_ops = 1000;
    options.chips = {{"nvidia0", account}, {"nvidia1", account}, {"amd0", account, "AMD"}};
    for (Rack* rack : {&nvidia, &amd}) {
      options.sources.push_back({rack->vendor, [rack](const std::stop_token& stop) {
                                   return std::make_unique<RackDriver>(*rack, stop);
                                 }});
    }
    options.check_not_released = [this] {
      return is_released ? refuse(errc::device_released, {}) : Outcome<void>{};
    };
  }

  /// A meter on the manual clock that has taken its first samples.
  [[nodiscard]] LiveMeter started() {
    options.on_change = [this](std::size_t chip, const Outcome<void>& state) {
      changes.push_back(std::to_string(chip) + " " + std::string(metering_state_name(state)));
    };
    LiveMeter out = LiveMeter::create(options, clock).value();
    out.sample();
    return out;
  }

  [[nodiscard]] LiveMeter fast() {
    options.period = Millis{5};
    return LiveMeter::create(options, system_clock).value();
  }

  void pass(LiveMeter& meter, int count) {
    for (int i = 0; i < count; ++i) {
      now = now + seconds(1);
      meter.sample();
    }
  }

  /// The GPUs are idle, so the upper bound comes from gaps alone.
  [[nodiscard]] static std::uint64_t gap_seconds(LiveMeter& closed, std::size_t chip) {
    std::uint64_t out = 0;
    for (const auto& one : closed.take(chip, {}).value_or(std::vector<governor::UsageRequest>()))
      out += one.use.ops_high.value;
    return out / 1000;
  }

  Rack nvidia{"nvidia"};
  Rack amd{"amd"};
  usage::AccountOptions account;
  LiveMeterOptions options;
  std::atomic<bool> is_released = false;
  std::vector<std::string> changes;
  UnixMillis now{1'800'000'000'000};
  ManualClock clock{&now};
  SystemClock system_clock;
};

TEST_F(MeterSourcesTest, ALostGpuReopensOnlyItsVendorAndCostsTheOthersNothing) {
  LiveMeter meter = started();
  nvidia.faults[0] = Fault::lost;
  for (int second = 0; second < 80; ++second) {
    if (second == 40) nvidia.faults[0] = Fault::none;
    pass(meter, 1);
    ASSERT_TRUE(meter.look(1).value().sample.tensor_active.has_value()) << second;
  }
  EXPECT_GT(nvidia.opened, 3);
  EXPECT_EQ(nvidia.open_now, 1) << "the new driver has replaced the old one";
  EXPECT_EQ(amd.opened, 1);
  EXPECT_EQ(changes, (std::vector<std::string>{"0 lost", "0 ok"}));
  meter.close();
  EXPECT_GE(gap_seconds(meter, 0), 40U);
  EXPECT_EQ(gap_seconds(meter, 1), 0U);
}

TEST_F(MeterSourcesTest, AGpuThatHangsFromTheStartRecoversWithoutAnotherDriver) {
  nvidia.faults[0] = Fault::overdue;
  LiveMeter meter = started();
  pass(meter, 30);
  EXPECT_FALSE(meter.is_absent(0));
  nvidia.faults[0] = Fault::none;
  pass(meter, 1);
  nvidia.faults[1] = Fault::overdue;
  pass(meter, 5);
  EXPECT_EQ(changes, (std::vector<std::string>{"0 hanging", "0 ok", "1 hanging"}));
  EXPECT_EQ(nvidia.opened, 1);
  meter.close();
  EXPECT_EQ(gap_seconds(meter, 0), 31U);
}

TEST_F(MeterSourcesTest, TellsALostGpuFromAHangingOne) {
  LiveMeter meter = started();
  nvidia.faults[0] = Fault::overdue;
  nvidia.faults[1] = Fault::lost;
  pass(meter, 10);
  EXPECT_EQ(changes, (std::vector<std::string>{"0 hanging", "1 lost"}));
}

TEST_F(MeterSourcesTest, AReleaseClosesTheDriversAndIsAGap) {
  LiveMeter meter = started();
  is_released = true;
  pass(meter, 3);
  EXPECT_EQ(nvidia.open_now + amd.open_now, 0);
  EXPECT_EQ(metering_state_name(meter.state(2)), "released");
  EXPECT_TRUE(meter.take(2, {})) << "a release is not a fault";
  is_released = false;
  pass(meter, 10);
  EXPECT_TRUE(meter.state(2));
  EXPECT_EQ(amd.opened, 2);
  meter.close();
  EXPECT_EQ(gap_seconds(meter, 2), 4U);
}

TEST_F(MeterSourcesTest, AnAbsentGpuAndAFurtherDieRecordNothing) {
  options.chips.push_back({"nvidia0-die", account});
  nvidia.faults[1] = Fault::removed;
  LiveMeter meter = started();
  pass(meter, 70);
  is_released = true;
  pass(meter, 70);
  meter.close();
  EXPECT_TRUE(meter.is_absent(1));
  EXPECT_EQ(gap_seconds(meter, 1), 0U);
  EXPECT_EQ(metering_state_name(meter.state(3)), "extra");
  EXPECT_TRUE(meter.take(3, {}).value().empty());
  EXPECT_EQ(gap_seconds(meter, 0), 70U);
}

TEST_F(MeterSourcesTest, ABlockedCallDelaysNeitherOtherGpusNorReadersNorARelease) {
  RunningMeter meter(fast());
  ASSERT_TRUE(becomes_true([&] { return meter.look(0) && meter.look(1); }));
  nvidia.faults[0] = Fault::blocks;
  ASSERT_TRUE(becomes_true([&] { return nvidia.blocked > 0; }));
  const int before = nvidia.samples[1];
  EXPECT_TRUE(becomes_true([&] { return nvidia.samples[1] > before + 10; }));
  EXPECT_TRUE(meter.take(0, {}));
  EXPECT_TRUE(meter.look(0));
  is_released = true;
  EXPECT_TRUE(becomes_true([&] { return nvidia.open_now == 0; }));
}

TEST_F(MeterSourcesTest, StartsAndStopsWhileACardNeverIdentifiesItself) {
  nvidia.faults[0] = Fault::blocks;
  RunningMeter meter(fast());
  EXPECT_TRUE(becomes_true([&] { return meter.look(1) && meter.look(2); }));
  meter.stop();
  EXPECT_GT(meter.take(0, {}).value().at(0).use.ops_high.value, 0U);
}

}  // namespace
}  // namespace daymark::agent
