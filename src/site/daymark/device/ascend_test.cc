#include "daymark/device/ascend.h"

#include <fmt/format.h>

#include "daymark/base/manual_clock.h"
#include "daymark/device/device_files_testing.h"
#include "daymark/device/errors.h"
#include "daymark/device/fakes_testing.h"

namespace daymark::device {
namespace {

const std::string ascend_library = DAYMARK_FAKES "/libdcmi.so";
const std::string first_npu =
    "gpu\nname Ascend 910B3\npci_id 19e5:d802\nuuid 1f\nserial 033GPK\npart IT21\nvbios 7.1.0\npci "
    "00000000:C1:00.0\n"
    "watts 301.5\nbusy 90\nclock 1800\ncelsius 52\nmemory 1024 65536\nmemory_clock 1600\n"
    "memory_celsius 49\nmemory_busy 12\npids 31 30\ndomain a3\nlink gpu 00000000:C2:00.0\n";
const std::string second_npu = "gpu\nname Ascend 910B3\nuuid 2f\npci 00000000:C2:00.0\nwatts 90\n";

std::string die_of_910c(unsigned card, unsigned die, const std::string& more = "") {
  return fmt::format(
      "gpu\ncard {0}\nname Ascend Ascend910\nnpu_name 9382\npci_id 19e5:d803\nserial 10253A00{0}\n"
      "uuid a{0}{1}\npci 00000000:8{0}:0{1}.0\n{2}",
      card, die, more);
}

class Ascend : public ::testing::Test {
 protected:
  std::unique_ptr<Driver> open(const std::string& lines) {
    fake.say(lines);
    auto opened = open_ascend(ascend_library, clock, root.path());
    EXPECT_TRUE(opened);
    return opened ? *std::move(opened) : nullptr;
  }

  testing::FakeRoot root;
  testing::FakeChips fake{"DAYMARK_FAKE_DCMI"};
  ManualClock clock{UnixMillis{1000}};
};

TEST_F(Ascend, SaysWhatAChipIs) {
  const auto driver = open("driver 25.2.0\n" + first_npu + second_npu);
  ASSERT_EQ(driver->chips(), 2U);
  const auto first = driver->identify(0);
  EXPECT_EQ(first->vendor, "ascend");
  EXPECT_EQ(first->model, "Ascend 910B3");
  EXPECT_EQ(first->serial, "033GPK");
  EXPECT_EQ(first->uuid, "00000000-00000000-00000000-00000000-0000001F");
  EXPECT_EQ(first->pci, "00000000:C1:00.0");
  EXPECT_EQ(first->driver, "25.2.0");
  EXPECT_EQ(first->pci_id, "19e5:d802");
  EXPECT_TRUE(first->parts.empty());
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

TEST_F(Ascend, ACardWithoutTemperatureOrMemoryReadingsIsNotLost) {
  const auto driver = open(second_npu);
  EXPECT_FALSE(driver->condition(0).value().celsius);
  fake.say(second_npu + "fails -8008\n");
  EXPECT_EQ(driver->condition(0).error().error.code, errc::device_lost);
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
  EXPECT_EQ(driver->identify(1).error().error.code, errc::device_lost);
}

TEST_F(Ascend, AsksForTheFirmwareOnlyInTheInventory) {
  const auto driver = open(first_npu);
  const Inventory found = driver->inventory(0).value();
  ASSERT_EQ(found.firmware.size(), 1U);
  EXPECT_EQ(found.firmware[0].part + " " + found.firmware[0].version, "HBOOT1_A 7.1.0");
  fake.say(first_npu + "denied vbios\n");
  EXPECT_TRUE(driver->inventory(0).value().firmware.empty()) << "only root may ask";
  fake.say(first_npu + "crashes vbios\n");
  EXPECT_TRUE(driver->identify(0));
}

TEST_F(Ascend, CountsTheTwoDiesOfA910cAsOneChip) {
  std::string node;
  for (unsigned card = 0; card < 8; ++card)
    node += die_of_910c(card, 0) + die_of_910c(card, 1);
  const auto driver = open(node);
  ASSERT_EQ(driver->chips(), 8U);
  const Identity card = driver->identify(5).value();
  EXPECT_EQ(card.model, "Ascend 910C (9382)");
  EXPECT_EQ(card.pci_id, "19e5:d803");
  EXPECT_EQ(card.serial, "10253A005");
  EXPECT_EQ(card.pci, "00000000:85:00.0");
  ASSERT_EQ(card.parts.size(), 2U);
  EXPECT_EQ(card.parts[0].uuid, card.uuid);
  EXPECT_EQ(card.parts[1].serial, card.serial);
  EXPECT_EQ(card.parts[1].uuid, "00000000-00000000-00000000-00000000-00000A51");
  EXPECT_EQ(card.parts[1].pci, "00000000:85:01.0");
}

TEST_F(Ascend, ReportsTheDeviceFilesOfACardByPhysicalId) {
  const auto driver =
      open(die_of_910c(0, 0, "physical_id 4\n") + die_of_910c(0, 1, "physical_id 5\n"));
  EXPECT_EQ(driver->identify(0)->device_files,
            (std::vector<std::string>{"/dev/davinci4", "/dev/davinci5"}));
}

TEST_F(Ascend, CombinesTheReadingsOfTwoDies) {
  const std::string first = "watts 560\nbusy 0\ncelsius 40\nmemory 1000 65536\npids 9 7\n";
  const std::string second = "busy 60\ncelsius 70\nmemory 3000 65536\npids 7 8\n";
  for (const std::string power : {"", "watts 0\n", "watts 560\n"}) {
    const auto driver = open(die_of_910c(0, 0, first) + die_of_910c(0, 1, second + power));
    EXPECT_EQ(driver->sample(0)->watts, 560) << power;
    EXPECT_EQ(driver->sample(0)->busy, 0.6);
    EXPECT_EQ(driver->condition(0)->celsius, 70);
    EXPECT_EQ(driver->condition(0)->memory_used, 4000ULL << 20U);
    EXPECT_EQ(driver->processes(0).value(), (std::vector<int>{7, 8, 9}));
  }
}

TEST_F(Ascend, NamesACardSoThatItsPeakCoversAllDies) {
  const auto model = [&](const std::string& lines) { return open(lines)->identify(0)->model; };
  EXPECT_EQ(model(die_of_910c(0, 1)), "Ascend Ascend910") << "a container that has one die";
  EXPECT_EQ(model(die_of_910c(0, 0, "npu_name A3\n") + die_of_910c(0, 1)), "Ascend 910C");
  EXPECT_EQ(model(die_of_910c(0, 0) + die_of_910c(0, 1, "fails -8008\n")), "Ascend 910C (9382)");
  const std::string half_of_duo = "gpu\ncard 4\nname Ascend 310P3\n";
  EXPECT_EQ(model(half_of_duo + half_of_duo), "Ascend 310P3 x2");
}

TEST_F(Ascend, NeverJoinsCardsByTheirSerialNumber) {
  const std::string same = "serial 0\n";
  EXPECT_EQ(open(die_of_910c(0, 1, same) + die_of_910c(1, 0, same))->chips(), 2U);
}

TEST_F(Ascend, TakesTheGreatestOfTheThreeRates) {
  const auto busy = [&](const std::string& rates) {
    return open(second_npu + rates)->sample(0).value().busy;
  };
  EXPECT_EQ(busy("busy 30\nvector_busy 20\nnpu_busy 10\n"), 0.3);
  EXPECT_EQ(busy("busy 0\nvector_busy 55\nnpu_busy 10\n"), 0.55);
  EXPECT_EQ(busy("busy 0\nvector_busy 0\nnpu_busy 12\n"), 0.12);
}

TEST_F(Ascend, IsIdleOnlyIfNoProcessHoldsAnyDie) {
  const auto busy = [&](const std::string& second) {
    const auto driver = open(die_of_910c(0, 0, "busy 0\n") + die_of_910c(0, 1, second));
    return driver->sample(0).value().busy;
  };
  EXPECT_EQ(busy("busy 0\n"), 0);
  EXPECT_FALSE(busy("busy 0\npids 7\n"));
  EXPECT_FALSE(busy("busy 0\nfails -8255 pids\n"));
  EXPECT_FALSE(busy("fails -8008\n"));
}

TEST_F(Ascend, ReadsA950ThroughTheNewFunctions) {
  const auto driver = open("driver 26.0.0\n" + first_npu + "name Ascend Ascend950DT\ncard 3\n" +
                           "gpu\ncard 7\nname Ascend Ascend950DT\nuuid 2f\nbusy 0\n");
  ASSERT_EQ(driver->chips(), 2U);
  const Identity card = driver->identify(0).value();
  EXPECT_EQ(card.model, "Ascend 950DT");
  EXPECT_EQ(card.serial, "033GPK");
  EXPECT_EQ(card.uuid, "00000000-00000000-00000000-00000000-0000001F");
  EXPECT_EQ(card.pci, "00000000:C1:00.0");
  EXPECT_EQ(card.driver, "26.0.0");
  EXPECT_EQ(driver->sample(0)->watts, 301.5);
  EXPECT_EQ(driver->sample(0)->busy, 0.9);
  EXPECT_EQ(driver->sample(0)->clock_mhz, 1800);
  EXPECT_EQ(driver->condition(0)->celsius, 52);
  EXPECT_EQ(driver->condition(0)->memory_used, 1024ULL << 20U);
  EXPECT_EQ(driver->processes(0).value(), (std::vector<int>{30, 31}));
  EXPECT_EQ(driver->inventory(0)->firmware.at(0).version, "7.1.0");
  EXPECT_EQ(driver->inventory(0)->domain.value().cluster, "a3");
  EXPECT_EQ(driver->identify(1)->pci, "") << "a card on UnifiedBus";
  EXPECT_EQ(driver->sample(1)->busy, 0);
}

TEST_F(Ascend, NamesTheDeviceFileAndItsGroup) {
  const auto loaded = open(first_npu);
  for (const std::string file : {"/dev/davinci0", "/dev/davinci_manager"}) {
    const std::string advice = root.write_group_file(file);
    fake.say(first_npu + "device_file " + root.path(file) + "\n");
    const auto denied = root.as_ordinary_user(
        fake.file, [&] { return open_ascend(ascend_library, clock, root.path()); });
    ASSERT_FALSE(denied);
    EXPECT_EQ(denied.error().error.code, errc::device_denied);
    EXPECT_EQ(denied.error().subject, root.path(file));
    EXPECT_EQ(denied.error().detail, advice);
  }
}

TEST_F(Ascend, SuggestsNoGroupThatWouldNotHelp) {
  const auto loaded = open("");
  (void)root.write_group_file("/dev/davinci_manager");
  ASSERT_EQ(::chmod(root.path("/dev/davinci_manager").c_str(), S_IRGRP), 0);
  const auto denied = root.as_ordinary_user(
      fake.file, [&] { return open_ascend(ascend_library, clock, root.path()); });
  ASSERT_FALSE(denied) << "an empty list of cards is not believed";
  EXPECT_TRUE(denied.error().detail.ends_with(", mode 0040")) << denied.error().detail;
}

TEST_F(Ascend, PassesOnThePermissionErrorOfTheLibrary) {
  EXPECT_EQ(open(first_npu + "denied\n")->identify(0).error().error.code, errc::device_denied);
  fake.say("denied init\n");
  EXPECT_EQ(open_ascend(ascend_library, clock).error().error.code, errc::device_denied);
}

TEST_F(Ascend, NamesTheFunctionThatALibraryLacks) {
  const auto opened = open_ascend(DAYMARK_FAKES "/libamd_smi.so", clock);
  ASSERT_FALSE(opened);
  EXPECT_EQ(opened.error().error.code, errc::device_library_old);
  EXPECT_EQ(opened.error().detail, "dcmi_init");
}

TEST_F(Ascend, SaysWhyThereIsNoLibrary) {
  EXPECT_EQ(open_ascend("libdaymark-none.so", clock).error().error.code,
            errc::device_library_missing);
  fake.say("gpu\nwats 3\n");
  EXPECT_EQ(open_ascend(ascend_library, clock).error().error.code, errc::device_library_refused);
}

}  // namespace
}  // namespace daymark::device
