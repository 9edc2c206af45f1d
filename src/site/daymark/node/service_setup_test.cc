#include "daymark/node/service_setup.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/manual_clock.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"
#include "daymark/node/installation/setup.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

TEST(ServiceSetup, GpusRequestEnrolmentOnlyIfThePartiesKeysAreElsewhere) {
  const tlog::testing::TemporaryFolder temporary;
  const installation::Directory directory(temporary.path());
  installation::Settings settings;
  crypto::SeededRandom random{1};
  ASSERT_TRUE(installation::create_installation(directory, settings, {1'796'083'200'000}, random));
  const ServiceOptions own = service_options_for(directory, settings).value();
  EXPECT_FALSE(own.applies);
  EXPECT_EQ(own.maker, crypto::read_public_keys(directory.public_key("maker")).value().sign);
  settings.joined.emplace();
  EXPECT_TRUE(service_options_for(directory, settings).value().applies);
  settings.joined.reset();
  std::filesystem::remove(directory.secret_key("owner"));
  EXPECT_TRUE(service_options_for(directory, settings).value().applies);
}

TEST(ServiceSetup, MachineWithoutDriversReportsTheMissingLibrary) {
  ManualClock clock;
  const std::vector<std::string> none{"/nonexistent/library.so"};
  const auto drivers = open_drivers("", clock, {none, none, none});
  ASSERT_FALSE(drivers);
  EXPECT_EQ(drivers.error().error.code, errc::device_library_missing);
}

}  // namespace
}  // namespace daymark::node
