#include "daymark/node/installation/production/local_roles.h"

#include <gmock/gmock.h>

#include "daymark/node/installation/installation_testing.h"
#include "daymark/node/installation/optional_services.h"

namespace daymark::installation {
namespace {

struct LocalRoles : testing::NewInstallation {
  /// Puts a key that the charter does not list in place of the named one.
  void replace_key(const std::string& name) {
    std::filesystem::remove(directory.secret_key(name));
    std::filesystem::remove(directory.public_key(name));
    ASSERT_TRUE(crypto::write_keys(crypto::generate_keys(name, random), directory.keys()));
  }

  struct MockProcess final : supervisor::Process {
    std::optional<int> ended() override { return status; }

    void ask_end() override { status = 0; }

    void end_now() override {}

    std::optional<int> status;
  };

  std::vector<std::string> running_services() {
    EXPECT_TRUE(
        adjust_services(directory, settings, {"daymark", "", "log", true}, charter, services));
    return services.names();
  }

  supervisor::Supervisor services{
      [](const supervisor::Command&) -> Outcome<std::unique_ptr<supervisor::Process>> {
        return std::make_unique<MockProcess>();
      },
      [](const std::string&) {}};
};

TEST_F(LocalRoles, APartyIsHeldOnlyWithAKeyThatTheCharterLists) {
  EXPECT_EQ(held_parties(directory, charter).size(), 4U);
  replace_key("maker");
  EXPECT_FALSE(is_key_in_use(directory, "maker", charter));
  EXPECT_EQ(held_parties(directory, charter).size(), 4U) << "the spare key is still here";
  replace_key("maker-spare");
  EXPECT_THAT(held_parties(directory, charter),
              ::testing::ElementsAre("owner", "regulator", "authority"));
}

TEST_F(LocalRoles, ServicesRunOnlyWhileTheCharterListsTheirKeys) {
  EXPECT_THAT(running_services(), ::testing::ElementsAre("witness", "mirror-a", "mirror-b",
                                                         "beacon", "authority", "signer"));
  replace_key("authority");
  replace_key("mirror-a");
  std::filesystem::remove(directory.secret_key("witness"));
  EXPECT_THAT(running_services(), ::testing::ElementsAre("mirror-b", "beacon", "authority"));
  EXPECT_THAT(missing_service_keys(directory, charter),
              ::testing::ElementsAre(directory.secret_key("witness")));
}

TEST_F(LocalRoles, MovedPeersKeepTheirUrlsInTheCharter) {
  EXPECT_TRUE(moved_peers(directory, settings, charter).empty());
  settings.address = "192.0.2.7";
  replace_key("mirror-a");
  const std::map<std::string, std::string> expected{
      {"http://127.0.0.1:7101", "http://192.0.2.7:7101"},
      {"http://127.0.0.1:7103", "http://192.0.2.7:7103"}};
  EXPECT_EQ(moved_peers(directory, settings, charter), expected);
}

TEST_F(LocalRoles, ADamagedCopyOfTheCharterFallsBackToTheFirst) {
  put("law/current.charter");
  EXPECT_EQ(read_current_charter(directory).value(), encoded);
}

}  // namespace
}  // namespace daymark::installation
