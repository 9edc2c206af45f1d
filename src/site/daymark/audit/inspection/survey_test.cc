#include "daymark/audit/inspection/survey.h"

#include <gtest/gtest.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/inspection_testing.h"

namespace daymark::inspection {
namespace {

using testing::identity_of;
using testing::vendors_of;

std::string what_is(const Failure& failure) {
  return std::string(entry_of(failure.error.code).name) + " " + failure.subject;
}

TEST(Survey, AsksEachAcceleratorToSignTheNumber) {
  const Digest number{7};
  const Survey survey =
      survey_host(vendors_of({{identity_of("a"), true}, {identity_of("b"), false}}), number);
  ASSERT_EQ(survey.accelerators.size(), 2U);
  EXPECT_TRUE(survey.left_out.empty()) << "a vendor that is not here is nothing to tell";
  EXPECT_EQ(survey.driver, "570.86");
  EXPECT_EQ(survey.accelerators[0].vendor, "nvidia");
  EXPECT_EQ(survey.accelerators[0].described.serial, "165a");
  EXPECT_EQ(survey.accelerators[0].report->report, std::vector<Byte>(number.begin(), number.end()));
  EXPECT_EQ(survey.accelerators[1].report.error().error.code, errc::device_unsupported);
}

TEST(Survey, ContinuesAfterAFailure) {
  const Survey survey = survey_host(
      vendors_of({{refuse(errc::device_lost, "nvidia chip 0"), false}, {identity_of("b"), true}}),
      {});
  ASSERT_EQ(survey.accelerators.size(), 1U);
  EXPECT_EQ(survey.accelerators[0].described.uuid, "b");
  ASSERT_EQ(survey.left_out.size(), 1U);
  EXPECT_EQ(what_is(survey.left_out[0]), "device_lost nvidia chip 0");
}

TEST(Survey, NamesAVendorWhoseDriverDoesNotWork) {
  std::vector<device::Vendor> vendors = vendors_of({{identity_of("a"), true}});
  vendors.push_back({"ascend", refuse(errc::device_library_refused, "libdcmi.so")});
  const Survey survey = survey_host(vendors, {});
  ASSERT_EQ(survey.left_out.size(), 1U);
  EXPECT_EQ(what_is(survey.left_out[0]), "device_library_refused libdcmi.so");
}

TEST(Survey, StatesTheDriversOfSeveralVendors) {
  std::vector<device::Vendor> vendors = vendors_of({{identity_of("a"), true}});
  device::Identity other = identity_of("b");
  other.driver = "6.12";
  vendors.push_back(
      {"amd", std::make_unique<testing::Chips>(std::vector<testing::Chip>{{other, false}})});
  EXPECT_EQ(survey_host(vendors, {}).driver, "570.86, amd 6.12");
}

/// Checks that a host description accepts whatever the drivers report.
TEST(Survey, MakesTextsThatADescriptionTakes) {
  device::Identity odd;
  odd.model = "H20 \x1B[31m\xE5\x8D\xA1" + std::string(200, 'x');
  const Survey survey =
      survey_host(vendors_of({{odd, false}, {device::Identity{}, false}, {odd, false}}), {});
  ASSERT_EQ(survey.accelerators.size(), 3U);
  evidence::HostDescription description;
  description.driver = survey.driver;
  for (const Accelerator& one : survey.accelerators)
    description.devices.push_back(one.described);
  const std::string text = evidence::print_host_description(description);
  const auto parsed = evidence::parse_host_description(bytes_of(text));
  ASSERT_TRUE(parsed);
  EXPECT_TRUE(parsed->devices[0].product.starts_with("H20 ?[31m???x"));
  EXPECT_EQ(parsed->devices[1].uuid, "nvidia chip 1");
  EXPECT_EQ(parsed->devices[1].vbios, "not stated");
  EXPECT_TRUE(parsed->devices[1].serial.empty());
}

TEST(Survey, TakesAUuidOnceAndNoMoreThanFit) {
  std::vector<testing::Chip> chips{{identity_of("0"), true}};
  for (std::size_t i = 0; i <= evidence::host_devices_max; ++i)
    chips.push_back({identity_of(std::to_string(i)), true});
  const Survey survey = survey_host(vendors_of(std::move(chips)), {});
  EXPECT_EQ(survey.accelerators.size(), evidence::host_devices_max);
  ASSERT_EQ(survey.left_out.size(), 2U);
  EXPECT_EQ(what_is(survey.left_out[0]), "inspection_twin nvidia chip 1");
  EXPECT_EQ(what_is(survey.left_out[1]), "inspection_many nvidia chip 65");
}

TEST(Survey, DoesNotTakeTheUuidForASerial) {
  device::Identity same = identity_of("GPU-a");
  same.serial = same.uuid;  // Drivers report this for a board without a serial.
  EXPECT_EQ(survey_host(vendors_of({{same, true}}), {}).accelerators[0].described.serial, "");
}

}  // namespace
}  // namespace daymark::inspection
