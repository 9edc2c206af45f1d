#include "daymark/device/ascend.h"

#include "daymark/base/manual_clock.h"
#include "daymark/device/errors.h"
#include "daymark/device/fakes_testing.h"

namespace daymark::device {
namespace {

const std::string ascend_library = DAYMARK_FAKES "/libdcmi.so";
const std::string first_npu =
    "gpu\nname Ascend 910B3\nuuid 1f\nserial 033GPK\npart IT21\nvbios 7.1.0\npci 00000000:C1:00.0\n"
    "watts 301.5\nbusy 90\nclock 1800\ncelsius 52\nmemory 1024 65536\nmemory_clock 1600\n"
    "memory_celsius 49\nmemory_busy 12\npids 31 30\ndomain a3\nlink gpu 00000000:C2:00.0\n";
const std::string second_npu = "gpu\nname Ascend 910B3\nuuid 2f\npci 00000000:C2:00.0\nwatts 90\n";

class Ascend : public ::testing::Test {
 protected:
  std::unique_ptr<Driver> open(const std::string& lines) {
    fake.say(lines);
    auto opened = open_ascend(ascend_library, clock);
    EXPECT_TRUE(opened);
    return opened ? *std::move(opened) : nullptr;
  }

  testing::FakeChips fake{"DAYMARK_FAKE_DCMI"};
  ManualClock clock{UnixMillis{1000}};
};

TEST_F(Ascend, SaysWhatAChipIs) {
  const auto driver = open("driver 25.2.0\n" + first_npu + second_npu);
  ASSERT_EQ(driver->chips(), 2U) << "the cards' controllers are none";
  const auto first = driver->identify(0);
  EXPECT_EQ(first->vendor, "ascend");
  EXPECT_EQ(first->model, "Ascend 910B3");
  EXPECT_EQ(first->serial, "033GPK");
  EXPECT_EQ(first->uuid, "00000000-00000000-00000000-00000000-0000001F");
  EXPECT_EQ(first->pci, "00000000:C1:00.0");
  EXPECT_EQ(first->driver, "25.2.0");
  EXPECT_EQ(first->firmware, "7.1.0");
  EXPECT_EQ(driver->identify(1)->serial, driver->identify(1)->uuid);
}

TEST_F(Ascend, SamplesWhatIsThere) {
  const auto driver = open(first_npu);
  const auto sample = driver->sample(0);
  ASSERT_TRUE(sample);
  EXPECT_DOUBLE_EQ(sample->watts.value(), 301.5);
  EXPECT_DOUBLE_EQ(sample->busy.value(), 0.9);
  EXPECT_DOUBLE_EQ(sample->clock_mhz.value(), 1800);
  EXPECT_FALSE(sample->energy_joules || sample->tensor_active);
  const Condition condition = driver->condition(0).value();
  EXPECT_DOUBLE_EQ(condition.celsius.value(), 52);
  EXPECT_DOUBLE_EQ(condition.memory_celsius.value(), 49);
  EXPECT_EQ(condition.memory_used, 1024ULL << 20U);
  EXPECT_EQ(driver->processes(0).value(), (std::vector<int>{30, 31}));
}

TEST_F(Ascend, SaysWhatAChipIsLinkedTo) {
  const auto driver = open(first_npu + second_npu);
  const Inventory found = driver->inventory(0).value();
  EXPECT_EQ(found.board_serial, "033GPK");
  EXPECT_EQ(found.board_part, "IT21");
  ASSERT_EQ(found.links.size(), 1U);
  EXPECT_EQ(found.links[0].pci, "00000000:C2:00.0");
  EXPECT_EQ(found.domain.value().cluster, "a3");
  const Inventory bare = driver->inventory(1).value();
  EXPECT_TRUE(bare.board_part.empty()) << "a label that was never written";
  EXPECT_FALSE(bare.domain);
}

TEST_F(Ascend, LosesOneChipOrOneValueAlone) {
  const auto driver = open(first_npu + second_npu);
  fake.say(first_npu + "fails -8012 busy\n");
  EXPECT_TRUE(driver->sample(0)->watts);
  EXPECT_FALSE(driver->sample(0)->busy);
  const auto lost = driver->sample(1);
  ASSERT_FALSE(lost);
  EXPECT_EQ(lost.error().error.code, errc::device_lost);
  EXPECT_EQ(lost.error().detail, "DCMI returned -8008");
}

TEST_F(Ascend, SaysWhyThereIsNoLibrary) {
  EXPECT_EQ(open_ascend("libdaymark-none.so", clock).error().error.code,
            errc::device_library_missing);
  fake.say("gpu\nwats 3\n");
  EXPECT_EQ(open_ascend(ascend_library, clock).error().error.code, errc::device_library_refused);
}

}  // namespace
}  // namespace daymark::device
