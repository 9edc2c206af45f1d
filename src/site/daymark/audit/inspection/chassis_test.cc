#include "daymark/audit/inspection/chassis.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

namespace daymark::inspection {
namespace {

TEST(Chassis, ReadsEachSerialThatTheFirmwareStatesOnce) {
  using Serials = std::vector<std::string>;
  const std::string directory = ::testing::TempDir() + "dmi-" + std::to_string(::getpid());
  EXPECT_EQ(read_chassis_serials(directory), Serials{});
  std::filesystem::create_directories(directory);
  const auto stating = [&](const char* product, const char* chassis) {
    std::ofstream(directory + "/product_serial") << product << '\n';
    std::ofstream(directory + "/chassis_serial") << chassis << '\n';
    return read_chassis_serials(directory);
  };
  EXPECT_EQ(stating("S452311X ", "C8010MM"), (Serials{"S452311X", "C8010MM"}));
  EXPECT_EQ(stating("7XK2JH3", "7XK2JH3"), Serials{"7XK2JH3"});
  EXPECT_EQ(stating("00000000", "\xFF\xFF"), Serials{});
  std::filesystem::remove_all(directory);
}

}  // namespace
}  // namespace daymark::inspection
