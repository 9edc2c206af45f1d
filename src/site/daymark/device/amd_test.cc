#include "daymark/device/amd.h"

#include "daymark/base/manual_clock.h"
#include "daymark/device/errors.h"
#include "daymark/device/fakes_testing.h"

namespace daymark::device {
namespace {

const std::string amd_library = DAYMARK_FAKES "/libamd_smi.so";
const std::string first_amd =
    "gpu\nname AMD Instinct MI300X\nuuid 0aff74a1-0000\nserial 692\npart 102-G30\nvbios 022.040\n"
    "pci 00000000:C3:00.0\nwatts 612\nbusy 98\nclock 2100\nmemory_clock 1300\ncelsius 71\n"
    "memory_celsius 58\nmemory_busy 40\nmemory 4096 196592\npids 812 811\ndomain f00d\n"
    "link gpu 00000000:C5:00.0\n";
const std::string second_amd = "gpu\nname AMD Instinct MI300X\nuuid b\npci 00000000:C5:00.0\n";

class Amd : public ::testing::Test {
 protected:
  std::unique_ptr<Driver> open(const std::string& lines) {
    fake.say(lines);
    auto opened = open_amd(amd_library, clock);
    EXPECT_TRUE(opened);
    return opened ? *std::move(opened) : nullptr;
  }

  testing::FakeChips fake{"DAYMARK_FAKE_AMDSMI"};
  ManualClock clock{UnixMillis{1000}};
};

TEST_F(Amd, SaysWhatAChipIs) {
  const auto driver = open(first_amd + second_amd);
  ASSERT_EQ(driver->chips(), 2U);
  const auto first = driver->identify(0);
  EXPECT_EQ(first->vendor, "amd");
  EXPECT_EQ(first->model, "AMD Instinct MI300X");
  EXPECT_EQ(first->serial, "692");
  EXPECT_EQ(first->uuid, "0aff74a1-0000");
  EXPECT_EQ(first->pci, "00000000:C3:00.0");
  EXPECT_EQ(first->firmware, "022.040");
  EXPECT_EQ(driver->identify(1)->serial, "b") << "a board without a serial number";
  EXPECT_EQ(driver->identify(2).error().error.code, errc::device_number);
}

TEST_F(Amd, SamplesPowerEnergyAndClock) {
  const auto driver = open(first_amd + "joules 5000\n");
  clock.set(UnixMillis{3000});
  const auto sample = driver->sample(0);
  ASSERT_TRUE(sample);
  EXPECT_EQ(sample->at, seconds(2));
  EXPECT_DOUBLE_EQ(sample->watts.value(), 612);
  EXPECT_DOUBLE_EQ(sample->busy.value(), 0.98);
  EXPECT_DOUBLE_EQ(sample->clock_mhz.value(), 2100);
  EXPECT_NEAR(sample->energy_joules.value(), 5000, 0.01);
  EXPECT_FALSE(sample->tensor_active);
}

TEST_F(Amd, SaysHowAChipFares) {
  const Condition found = open(first_amd)->condition(0).value();
  EXPECT_DOUBLE_EQ(found.celsius.value(), 71);
  EXPECT_DOUBLE_EQ(found.memory_celsius.value(), 58);
  EXPECT_DOUBLE_EQ(found.memory_mhz.value(), 1300);
  EXPECT_DOUBLE_EQ(found.memory_busy.value(), 0.4);
  EXPECT_EQ(found.memory_used, 4096ULL << 20U);
  EXPECT_EQ(found.memory_free, (196'592ULL - 4096) << 20U);
}

TEST_F(Amd, SaysWhatAChipIsLinkedTo) {
  const auto driver = open(first_amd + second_amd);
  const Inventory found = driver->inventory(0).value();
  EXPECT_EQ(found.board_part, "102-G30");
  ASSERT_EQ(found.links.size(), 1U);
  EXPECT_EQ(found.links[0].kind, "xgmi");
  EXPECT_EQ(found.links[0].pci, "00000000:C5:00.0");
  EXPECT_EQ(found.domain.value().cluster, "000000000000f00d");
  EXPECT_TRUE(driver->inventory(1)->links.empty());
  EXPECT_FALSE(driver->inventory(1)->domain);
  EXPECT_EQ(driver->attest(0, {}).error().error.code, errc::device_unsupported);
}

/// The library's structs differ by its year; what can't be told is absent.
TEST_F(Amd, ReadsOlderLibraries) {
  const std::vector<int> both{811, 812};
  EXPECT_EQ(open(first_amd)->processes(0).value(), both);
  const auto oldest = open("library 24\n" + first_amd);
  EXPECT_EQ(oldest->processes(0).value(), both);
  EXPECT_EQ(oldest->identify(0)->serial, "0aff74a1-0000");
  EXPECT_DOUBLE_EQ(oldest->sample(0)->watts.value(), 612);
  const auto between = open("library 25\n" + first_amd);
  EXPECT_EQ(between->processes(0).error().error.code, errc::device_unsupported);
  EXPECT_EQ(between->identify(0)->serial, "692");
  EXPECT_EQ(between->identify(0)->firmware, "");
}

TEST_F(Amd, NamesTheOneThatWasPulledOut) {
  const auto driver = open(first_amd + second_amd + "watts 100\n");
  fake.say(first_amd);
  EXPECT_TRUE(driver->sample(0));
  EXPECT_EQ(driver->sample(1).error().error.code, errc::device_lost);
  EXPECT_EQ(driver->identify(1).error().error.code, errc::device_lost);
  fake.say(first_amd + "fails 12 watts\n");
  const auto partly = driver->sample(0);
  ASSERT_TRUE(partly);
  EXPECT_FALSE(partly->watts);
  EXPECT_TRUE(partly->busy);
}

TEST_F(Amd, SaysWhyThereIsNoLibrary) {
  EXPECT_EQ(open_amd("libdaymark-none.so", clock).error().error.code, errc::device_library_missing);
  fake.say("gpu\nwats 3\n");
  EXPECT_EQ(open_amd(amd_library, clock).error().error.code, errc::device_library_refused);
}

}  // namespace
}  // namespace daymark::device
