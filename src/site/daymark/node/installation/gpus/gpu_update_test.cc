#include "daymark/node/installation/gpus/gpu_update.h"

#include <filesystem>
#include <future>
#include <thread>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"
#include "daymark/node/installation/first_start.h"
#include "daymark/node/installation/gpu_discovery.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::installation {
namespace {

using Listed = std::vector<Outcome<device::Identity>>;

class ListingDriver final : public device::Driver {
 public:
  explicit ListingDriver(Listed cards) : cards_(std::move(cards)) {}

  [[nodiscard]] std::string_view name() const override { return "nvidia"; }

  [[nodiscard]] unsigned chips() const override { return static_cast<unsigned>(cards_.size()); }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned chip) override { return cards_[chip]; }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned /*chip*/) override { return {}; }

 private:
  Listed cards_;
};

device::Identity h20(const std::string& serial, const std::string& uuid, unsigned bus = 0x1b) {
  return {"nvidia", "NVIDIA H20", serial, fmt::format("00000000:{:02X}:00.0", bus),
          "",       "",           uuid,   "10de:2329"};
}

device::Identity exported(const std::string& uuid) {
  return {"exporter", "NVIDIA H20", "", "", "", "", uuid};
}

/// A machine whose libraries, exporter and PCI bus the test controls.
struct GpuUpdate : ::testing::Test {
  GpuUpdate() {
    options.survey = [this] { return survey_machine(); };
  }

  [[nodiscard]] GpuSurvey survey_machine() const {
    GpuSources sources{[this] { return vendors(); }, nullptr, temporary.path()};
    sources.is_confined = is_confined;
    if (!exporter.empty()) {
      sources.open_exporter = [this] { return std::make_unique<ListingDriver>(exporter); };
    }
    return survey_gpus(sources);
  }

  [[nodiscard]] std::vector<device::Vendor> vendors() const {
    std::vector<device::Vendor> out;
    for (const char* const name : {"nvidia", "amd", "ascend"})
      out.push_back({name, refuse(errc::device_library_missing, name)});
    if (!library.empty() || is_library_installed)
      out.front().driver = std::make_unique<ListingDriver>(library);
    return out;
  }

  [[nodiscard]] std::string device_directory(unsigned bus) const {
    return fmt::format("{}/bus/pci/devices/0000:{:02x}:00.0", temporary.path(), bus);
  }

  /// An empty `driver` is a device that the kernel driver failed to start.
  void plug_in_h20(unsigned bus, const std::string& driver = "nvidia") const {
    plug_in(bus, 0x10de, 0x2329, 0x030200);
    if (driver.empty()) return;
    std::filesystem::create_symlink("../../../bus/pci/drivers/" + driver,
                                    device_directory(bus) + "/driver");
  }

  [[nodiscard]] std::vector<std::string> problem_subjects() const {
    std::vector<std::string> out;
    for (const Failure& why : survey_machine().problems)
      out.push_back(why.subject);
    return out;
  }

  void plug_in(unsigned bus, unsigned vendor, unsigned id, unsigned kind) const {
    const std::string at = device_directory(bus);
    ASSERT_TRUE(make_folder(at));
    ASSERT_TRUE(write_text(at + "/vendor", fmt::format("{:#06x}\n", vendor)));
    ASSERT_TRUE(write_text(at + "/device", fmt::format("{:#06x}\n", id)));
    ASSERT_TRUE(write_text(at + "/class", fmt::format("{:#08x}\n", kind)));
  }

  Outcome<OpenedInstallation> open() { return open_or_create(directory, options, now, random); }

  std::vector<GovernedChip> chips() { return open().value().settings.chips; }

  /// Leaves an installation with these GPUs and none of the newer fields.
  void install_earlier_release(std::vector<GovernedChip> gpus) {
    Settings settings = open().value().settings;
    settings.chips = std::move(gpus);
    settings.simulation = Simulation::unrecorded;
    ASSERT_TRUE(write_text(directory.settings(), print_settings(settings)));
  }

  tlog::testing::TemporaryFolder temporary;
  Directory directory{temporary.path() + "/home"};
  SetupOptions options;
  Listed library;
  Listed exporter;
  bool is_library_installed = false;  ///< Implied if `library` lists a GPU.
  bool is_confined = false;
  UnixMillis now{1'796'083'200'000};
  crypto::SeededRandom random{1};
};

TEST_F(GpuUpdate, OnlyAcceleratorsOnTheBusPreventASimulation) {
  plug_in(1, 0x10de, 0x1af1, 0x068000);  // NVSwitch
  plug_in(2, 0x10de, 0x1aef, 0x040300);  // HDMI audio
  plug_in(3, 0x19e5, 0x1711, 0x030000);  // Huawei's BMC
  plug_in(4, 0x19e5, 0xa222, 0x020000);  // Huawei's NIC
  plug_in(5, 0x1002, 0x1638, 0x030000);  // A laptop's Radeon
  EXPECT_TRUE(options.survey().is_empty());
  plug_in(0x19, 0x10de, 0x2330, 0x030200);
  plug_in(0x18, 0x10de, 0x2330, 0x030200);
  plug_in(0x20, 0x1002, 0x74a1, 0x120000);
  plug_in(0x21, 0x1002, 0x740c, 0x038000);
  plug_in(0x30, 0x19e5, 0xd802, 0x120000);
  const std::vector<Failure> problems = options.survey().problems;
  ASSERT_EQ(problems.size(), 3U);
  EXPECT_EQ(problems[1].subject, "0000:20:00.0 [1002:74a1] and 1 more");
  EXPECT_THAT(problems[2].detail, ::testing::HasSubstr("libdcmi.so"));
  const Failure why = open().error();
  EXPECT_EQ(why.error.code, errc::device_unreachable);
  EXPECT_EQ(why.subject, "0000:18:00.0 [10de:2330] and 1 more");
  EXPECT_THAT(why.detail, ::testing::ContainsRegex("libnvidia-ml.*--gpu-source simulated"));
  options.chips = "simulated:2";
  EXPECT_EQ(chips().size(), 2U);
}

TEST_F(GpuUpdate, AServiceWaitsInsteadOfSimulating) {
  options.is_service = true;
  plug_in(0x1b, 0x10de, 0x2329, 0x030200);
  const OpenedInstallation first = open().value();
  EXPECT_TRUE(first.settings.chips.empty());
  EXPECT_TRUE(awaits_gpus(first.settings, first.survey));
  options.is_service = false;
  EXPECT_TRUE(chips().empty());
  library = {h20("165", "GPU-a")};
  const OpenedInstallation next = open().value();
  EXPECT_FALSE(awaits_gpus(next.settings, next.survey));
  EXPECT_EQ(read_settings(directory)->chips,
            (std::vector<GovernedChip>{
                {"gpu0", "NVIDIA H20", "165", "", 0, "GPU-a", "0000:1b:00.0", "10de:2329"}}));
}

TEST_F(GpuUpdate, RealGpusReplaceTheFallbackUnderNewNames) {
  EXPECT_EQ(chips(), fallback_chips());
  library = {h20("165", "GPU-a")};
  EXPECT_TRUE(open()->has_adopted);
  const Settings saved = read_settings(directory).value();
  ASSERT_EQ(saved.chips.size(), 1U);
  EXPECT_EQ(saved.chips[0].name, "gpu8");
  EXPECT_EQ(saved.former_chips, fallback_chips());
  library.clear();
  EXPECT_EQ(chips(), saved.chips) << "it never returns to a simulation";
}

TEST_F(GpuUpdate, ARequestedSimulationStaysUntilDetectIsAskedFor) {
  options.chips = "simulated:8";
  options.is_service = true;
  library = {h20("165", "GPU-a")};
  EXPECT_EQ(chips(), fallback_chips());
  options.chips.clear();
  EXPECT_EQ(chips(), fallback_chips());
  options.chips = "detect";
  EXPECT_EQ(chips().at(0).serial, "165");
}

TEST_F(GpuUpdate, OnlyTheDefaultSimulationOfAnEarlierReleaseGivesWay) {
  install_earlier_release(choose_chips("simulated:2").value());
  library = {h20("165", "GPU-a")};
  EXPECT_TRUE(chips().at(0).is_simulated());
  install_earlier_release(fallback_chips());
  options.chips = "simulated:8";
  EXPECT_TRUE(chips().at(0).is_simulated());
  install_earlier_release(fallback_chips());
  options.chips.clear();
  EXPECT_FALSE(chips().at(0).is_simulated());
}

TEST_F(GpuUpdate, AReplacementInTheSameSlotIsANewGpu) {
  library = {h20("165", "GPU-a", 1), h20("166", "GPU-b", 2)};
  ASSERT_TRUE(open());
  library = {h20("167", "GPU-c", 1), h20("166", "GPU-b", 3)};
  const OpenedInstallation opened = open().value();
  ASSERT_EQ(opened.settings.chips.size(), 3U);
  EXPECT_EQ(opened.settings.chips[1].pci, "0000:03:00.0");
  EXPECT_THAT(absent_gpus(directory, opened.settings, opened.survey),
              ::testing::ElementsAre("gpu0"));
}

TEST_F(GpuUpdate, AHangingGpuIsNamedAndAddedLater) {
  library = {h20("7", "GPU-a", 1), refuse(errc::device_hanging, "nvidia")};
  const OpenedInstallation first = open().value();
  EXPECT_EQ(first.survey.problems.at(0).subject, "nvidia GPU 1");
  EXPECT_TRUE(awaits_gpus(first.settings, first.survey));
  std::swap(library[0], library[1]);
  library[1] = h20("7", "GPU-b", 2);
  const OpenedInstallation next = open().value();
  EXPECT_EQ(next.settings.chips.at(0).serial, "7");
  EXPECT_EQ(next.settings.chips.at(1).serial, "GPU-b");
  EXPECT_TRUE(absent_gpus(directory, next.settings, next.survey).empty());
}

TEST_F(GpuUpdate, AGpuThatTheDriverOmitsIsNamedAndAddedLater) {
  plug_in_h20(1);
  plug_in_h20(2);
  library = {h20("165", "GPU-a", 1)};
  const OpenedInstallation first = open().value();
  ASSERT_THAT(problem_subjects(), ::testing::ElementsAre("0000:02:00.0 [10de:2329]"));
  EXPECT_EQ(first.survey.problems[0].error.code, errc::device_unlisted);
  EXPECT_TRUE(awaits_gpus(first.settings, first.survey));
  library.emplace_back(refuse(errc::device_lost, "nvidia"));
  EXPECT_THAT(problem_subjects(), ::testing::ElementsAre("nvidia GPU 1, 0000:02:00.0"));
  library.back() = h20("166", "GPU-b", 2);
  EXPECT_TRUE(open()->survey.is_complete());
  EXPECT_EQ(chips().size(), 2U);
}

TEST_F(GpuUpdate, AFailingGpuHidesNoGpuWithoutAKernelDriver) {
  plug_in_h20(1);
  plug_in_h20(2);
  plug_in_h20(3, "");
  library = {h20("165", "GPU-a", 1), refuse(errc::device_lost, "nvidia")};
  EXPECT_THAT(problem_subjects(),
              ::testing::ElementsAre("nvidia GPU 1, 0000:02:00.0", "0000:03:00.0 [10de:2329]"));
}

TEST_F(GpuUpdate, ALibraryWithoutGpusIsNotCalledMissing) {
  is_library_installed = true;
  plug_in_h20(1, "vfio-pci");
  EXPECT_THAT(open().error().detail, ::testing::HasSubstr("virtual machine"));
  plug_in_h20(2, "");
  EXPECT_EQ(open().error().error.code, errc::device_unlisted);
  EXPECT_THAT(problem_subjects(), ::testing::ElementsAre("0000:02:00.0 [10de:2329]"));
}

TEST_F(GpuUpdate, GpusThatServeOtherPurposesAreNotMissed) {
  plug_in_h20(1);
  plug_in_h20(2, "vfio-pci");
  plug_in_h20(3);
  std::filesystem::create_symlink("../0000:01:00.0", device_directory(3) + "/physfn");
  plug_in(4, 0x10de, 0x128b, 0x030000);  // A display card that the driver no longer supports.
  library = {h20("165", "GPU-a", 1)};
  EXPECT_TRUE(survey_machine().is_complete());
}

TEST_F(GpuUpdate, AContainerMissesOnlyGpusWithoutAKernelDriver) {
  is_confined = true;
  plug_in_h20(1);
  plug_in_h20(2);
  plug_in_h20(3, "");
  library = {h20("165", "GPU-a", 1)};
  EXPECT_THAT(problem_subjects(), ::testing::ElementsAre("0000:03:00.0 [10de:2329]"));
}

TEST_F(GpuUpdate, DiesPartitionsAndUnknownAddressesAreNotMissed) {
  plug_in_h20(1);
  plug_in_h20(2);
  device::Identity card = h20("165", "GPU-a", 1);
  card.parts = {{"", "a", "0000:01:00.0"}, {"", "b", "0000:01:00.1"}, {"", "c", "0000:02:00.0"}};
  library = {card};
  EXPECT_TRUE(survey_machine().is_complete());
  library = {h20("165", "GPU-a", 1), exported("GPU-b")};
  EXPECT_TRUE(survey_machine().is_complete());
  card.parts.pop_back();
  library = {card};
  EXPECT_THAT(problem_subjects(), ::testing::ElementsAre("0000:02:00.0 [10de:2329]"));
}

TEST_F(GpuUpdate, TheExporterStandsInForAMissingLibrary) {
  plug_in(0x1b, 0x10de, 0x2329, 0x030200);
  exporter = {exported("GPU-a")};
  EXPECT_TRUE(open()->survey.is_complete());
  library = {h20("165", "GPU-a")};
  ASSERT_EQ(chips().size(), 1U);
  EXPECT_EQ(chips()[0].serial, "GPU-a");
  EXPECT_EQ(chips()[0].pci_id, "10de:2329");
}

TEST_F(GpuUpdate, NoGpuIsEnrolledTwice) {
  install_earlier_release({{"gpu0", "NVIDIA H20", "165", ""}});
  exporter = {exported("GPU-a")};
  EXPECT_EQ(open()->survey.problems.at(0).error.code, errc::device_uncertain);
  library = {h20("165", "GPU-a"), device::Identity{}};
  EXPECT_EQ(open()->survey.problems.at(0).error.code, errc::device_anonymous);
  library.clear();
  EXPECT_TRUE(open()->survey.is_complete());
  EXPECT_EQ(chips().size(), 1U);
}

TEST_F(GpuUpdate, EnrolledDiesBecomeOneCardAndExtraEntriesRetire) {
  install_earlier_release(
      {{"gpu0", "Ascend Ascend910", "a0", ""}, {"gpu1", "Ascend Ascend910", "a1", ""}});
  library = {device::Identity{"ascend",
                              "Ascend 910C",
                              "102",
                              "",
                              "",
                              "",
                              "a0",
                              "",
                              {{"102", "a0", ""}, {"102", "a1", ""}}}};
  ASSERT_TRUE(open());
  const Settings saved = read_settings(directory).value();
  EXPECT_EQ(saved.chips,
            (std::vector<GovernedChip>{
                {"gpu0", "Ascend 910C", "a0", "", 0, "a0", "", "", "", 2, {"a1"}},
                {"gpu1", "Ascend 910C", "a1", "", 0, "a0", "", "", "gpu0", 2, {"a1"}}}));
  Context context;
  context.chips = {{"gpu0", "", ""}, {"gpu1", "", ""}};
  EXPECT_EQ(devices_of_entry(saved, context, "gpu0"), 1U);
  context.chips.pop_back();
  EXPECT_EQ(devices_of_entry(saved, context, "gpu0"), 2U);
  for (const char* const name : {"gpu0", "gpu1"}) {
    ASSERT_TRUE(make_folder(directory.chip(name)));
    ASSERT_TRUE(write_text(directory.state(name), R"({"chip": "ab", "state": "released"})"));
  }
  EXPECT_FALSE(is_retired(directory, "gpu0"));
  EXPECT_TRUE(is_retired(directory, "gpu1"));
}

TEST(GpuWatching, ASurveyThatHangsBlocksNothing) {
  std::promise<void> answer;
  GpuWatcher watcher(
      [answered = answer.get_future().share()] {
        answered.wait();
        return GpuSurvey{{h20("165", "GPU-a")}, {}};
      },
      TickMillis{});
  const TickMillis later = TickMillis{} + hours(1);
  EXPECT_FALSE(watcher.poll(later));
  EXPECT_FALSE(watcher.poll(later));
  answer.set_value();
  std::optional<GpuSurvey> found;
  while (!found) {
    std::this_thread::yield();
    found = watcher.poll(later);
  }
  EXPECT_EQ(found->cards.size(), 1U);
}

}  // namespace
}  // namespace daymark::installation
