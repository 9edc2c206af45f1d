#include "daymark/device/vendors.h"

#include "daymark/base/manual_clock.h"
#include "daymark/device/errors.h"
#include "daymark/device/fakes_testing.h"

namespace daymark::device {
namespace {

TEST(Vendors, StandForThemselves) {
  const std::string fakes = DAYMARK_FAKES;
  const testing::FakeChips nvidia("DAYMARK_FAKE_NVML");
  const testing::FakeChips ascend("DAYMARK_FAKE_DCMI");
  nvidia.say("gpu\nname NVIDIA H20\nwatts 90\n");
  ascend.say("gpu\nwats 90\n");
  ManualClock clock{UnixMillis{1000}};
  VendorLibraries libraries;
  libraries.nvidia = {"libdaymark-none.so", fakes + "/libnvidia-ml.so.1"};
  libraries.amd = {"libdaymark-none.so"};
  libraries.ascend = {fakes + "/libdcmi.so"};
  const std::vector<Vendor> found = open_vendors(clock, libraries);
  ASSERT_EQ(found.size(), 3U);
  ASSERT_TRUE(found[0].driver) << "where the vendor installs it";
  EXPECT_EQ((*found[0].driver)->name(), found[0].name);
  EXPECT_EQ((*found[0].driver)->chips(), 1U);
  EXPECT_EQ(found[1].name, "amd");
  EXPECT_EQ(found[1].driver.error().error.code, errc::device_library_missing);
  EXPECT_EQ(found[2].driver.error().error.code, errc::device_library_refused);
  EXPECT_EQ(found[2].driver.error().detail, "DCMI returned -8001");
}

}  // namespace
}  // namespace daymark::device
