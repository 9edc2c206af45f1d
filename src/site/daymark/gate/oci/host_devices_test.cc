#include "daymark/gate/oci/host_devices.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace daymark::oci {

namespace {

using testing::ElementsAre;
using testing::Field;
using testing::IsEmpty;

constexpr DeviceId null_device{1, 3};
constexpr DeviceId full_device{1, 7};

TEST(HostDevices, NumbersLeadToFiles) {
  const std::vector<AcceleratorNumber> numbers{{.id = null_device}, {.id = full_device}};
  const auto found = find_accelerator_files(numbers);
  EXPECT_THAT(found, ElementsAre(Field(&AcceleratorFile::path, "/dev/full"),
                                 Field(&AcceleratorFile::path, "/dev/null")));
  EXPECT_TRUE(found.front().shared);
}

TEST(HostDevices, EveryMinorNumberIsFound) {
  const std::vector<AcceleratorNumber> numbers{{.id = {1, 0}, .any_minor = true, .named = true}};
  const auto found = find_accelerator_files(numbers);
  EXPECT_GT(found.size(), 2U);
  for (const AcceleratorFile& file : found) {
    EXPECT_EQ(file.id.major, 1U) << file.path;
    EXPECT_FALSE(file.shared) << file.path;
  }
}

TEST(HostDevices, OnlyListedNumbersCountWithoutAFile) {
  constexpr DeviceId nowhere{4000, 7};
  EXPECT_THAT(find_accelerator_files(std::vector<AcceleratorNumber>{{.id = nowhere}}), IsEmpty());
  const std::vector<AcceleratorNumber> named{{.id = nowhere, .named = true}};
  EXPECT_THAT(find_accelerator_files(named), ElementsAre(Field(&AcceleratorFile::id, nowhere)));
  EXPECT_THAT(find_accelerator_files(named, "/nowhere"),
              ElementsAre(Field(&AcceleratorFile::id, nowhere)));
}

TEST(HostDevices, FileNamesDistinguishSharedFiles) {
  for (const char* const path : {"/dev/nvidia0", "/dev/nvidia15", "/dev/davinci7", "/dev/vfio/12",
                                 "/dev/dri/renderD128", "/dev/vfio/devices/vfio3"})
    EXPECT_FALSE(is_shared_file(path)) << path;
  for (const char* const path :
       {"/dev/nvidiactl", "/dev/nvidia-uvm", "/dev/nvidia-caps/nvidia-cap2", "/dev/kfd",
        "/dev/vfio/vfio", "/dev/davinci_manager", "/dev/dri/card0", "/dev/fuse", ""})
    EXPECT_TRUE(is_shared_file(path)) << path;
}

TEST(HostDevices, OnlyCharacterDevicesHaveNumbers) {
  EXPECT_EQ(device_at("/dev/null"), null_device);
  EXPECT_EQ(device_at("/dev/fd"), std::nullopt);
  EXPECT_EQ(device_at("/dev/nowhere"), std::nullopt);
  EXPECT_EQ(device_at(""), std::nullopt);
}

}  // namespace

}  // namespace daymark::oci
