#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/device/errors.h"
#include "daymark/node/health/diagnosis.h"

namespace daymark::health {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;

/// A host with two working NVIDIA GPUs, and no other vendor's library.
class HardwareChecksTest : public ::testing::Test {
 protected:
  HardwareChecksTest() {
    facts.settings.emplace();
    facts.has_real_gpus = true;
    facts.pci_bus = {{"nvidia", "0000:1b:00.0", "10de:2330"}};
    facts.drivers = {{"nvidia", {}, {{}, {}}},
                     {"amd", refuse(errc::device_library_missing, "libamd_smi.so"), {}},
                     {"ascend", refuse(errc::device_library_missing, "libdcmi.so"), {}}};
  }

  /// Each problem as "CHECK: TEXT FIX".
  [[nodiscard]] std::vector<std::string> found() const {
    std::vector<std::string> out;
    for (const Problem& problem : diagnose_hardware(facts)) {
      out.push_back(
          fmt::format("{}: {} {}", name_of(problem.check), problem.text[0], problem.fix[0]));
    }
    return out;
  }

  Facts facts;
};

TEST_F(HardwareChecksTest, MissingLibraryMattersOnlyIfItsGpusAreOnTheBus) {
  EXPECT_THAT(found(), IsEmpty());
  facts.pci_bus.push_back({"amd", "0000:2b:00.0", "1002:74a1"});
  EXPECT_THAT(found(), ElementsAre(AllOf(StartsWith("driver: This machine has amd GPUs"),
                                         HasSubstr("libamd_smi.so"))));
}

TEST_F(HardwareChecksTest, EnrolledGpusNeedALibraryEvenIfTheBusCannotBeRead) {
  facts.pci_bus.clear();
  facts.drivers[0] = {"nvidia", refuse(errc::device_library_refused, "libnvidia-ml.so.1"), {}};
  EXPECT_THAT(found(),
              ElementsAre(AllOf(HasSubstr("No GPU driver works"), HasSubstr("nvidia-ml"))));
  facts.has_real_gpus = false;
  EXPECT_THAT(found(), IsEmpty());
}

TEST_F(HardwareChecksTest, DeniedAccessNamesTheGroupOfThatVendorsFile) {
  facts.device_files = {{"amd", "/dev/kfd", 0660, "root", "render", false},
                        {"ascend", "/dev/davinci0", 0660, "root", "HwHiAiUser", false}};
  facts.drivers[2].opened = refuse(errc::device_denied, "libdcmi.so");
  EXPECT_THAT(found(), ElementsAre(HasSubstr("usermod -aG HwHiAiUser")));
  facts.device_files[1].mode = 0666;
  EXPECT_THAT(found(), ElementsAre(HasSubstr("A container")));
}

TEST_F(HardwareChecksTest, HangingGpuIsNamed) {
  facts.drivers[0].gpus[1] = refuse(errc::device_hanging, "");
  EXPECT_THAT(found(), ElementsAre(AllOf(HasSubstr("nvidia GPU 1"), HasSubstr("reset the GPU"))));
  facts.drivers[0].gpus[1] = refuse(errc::device_lost, "");
  EXPECT_THAT(found(), ElementsAre(HasSubstr("reset the GPU")));
}

TEST_F(HardwareChecksTest, ReleasedDriverIsOneProblemAndNoFault) {
  for (DriverFacts& driver : facts.drivers)
    driver = {driver.vendor, refuse(errc::device_released, ""), {}};
  EXPECT_THAT(found(), ElementsAre(StartsWith("driver: The GPU driver has been released")));
}

TEST_F(HardwareChecksTest, RealGpusThatAreNotMeteredAreAProblem) {
  facts.has_real_gpus = false;
  facts.drivers.clear();
  EXPECT_THAT(found(), ElementsAre(StartsWith("gpus: Daymark meters none")));
  facts.settings->chips.push_back({"gpu0", "H100", "sim", "shipped"});
  EXPECT_THAT(found(), ElementsAre(AllOf(HasSubstr("simulated"), HasSubstr("nvidia 10de:2330"))));
  facts.pci_bus.clear();
  EXPECT_THAT(found(), IsEmpty());
}

TEST_F(HardwareChecksTest, EachUnknownModelIsReportedOnceUntilItsPeakIsSupplied) {
  catalog::DevicePeak peak;
  peak.reported.name = "NVIDIA X1";
  facts.peaks = {peak, peak};
  EXPECT_THAT(found(), ElementsAre(AllOf(HasSubstr("NVIDIA X1"), HasSubstr("--peak-tera-ops"))));
  facts.peaks[0].source = facts.peaks[1].source = catalog::PeakSource::supplied;
  EXPECT_THAT(found(), IsEmpty());
}

TEST(DeviceFiles, ListsOnlyWellKnownNamesAndRenderNodesOnlyWithKfd) {
  const TemporaryDirectory root = TemporaryDirectory::make().value();
  ASSERT_TRUE(make_folder(root.path() + "/dev/dri"));
  for (const std::string name : {"nvidia0", "nvidia-of-alice", "sda", "dri/renderD128"})
    ASSERT_TRUE(write_text(root.path() + "/dev/" + name, "", FileMode::secret));
  const auto listed = [&] {
    std::vector<std::string> out;
    for (const DeviceFile& file : list_device_files(root.path()))
      out.push_back(fmt::format("{} {} {:o}", file.vendor, file.path, file.mode));
    return out;
  };
  EXPECT_THAT(listed(), ElementsAre("nvidia /dev/nvidia0 600"));
  ASSERT_TRUE(write_text(root.path() + "/dev/kfd", ""));
  EXPECT_THAT(listed(), ElementsAre("amd /dev/dri/renderD128 600", "amd /dev/kfd 644",
                                    "nvidia /dev/nvidia0 600"));
}

}  // namespace
}  // namespace daymark::health
