#include "daymark/node/installation/uninstall.h"

#include <gmock/gmock.h>

#include "daymark/base/errors.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/installation_testing.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::installation {
namespace {

struct Uninstall : testing::NewInstallation {
  [[nodiscard]] std::vector<std::string> kinds() const {
    const std::vector<Loss> losses = find_losses(directory).value();
    std::vector<std::string> out;
    std::ranges::transform(losses, std::back_inserter(out), &Loss::kind);
    return out;
  }
};

TEST_F(Uninstall, ListsWhatCannotBeRecreated) {
  put_state("gpu0", "released", false);
  put_state("gpu1", "unprovisioned", false);
  EXPECT_THAT(kinds(), ::testing::ElementsAre("keys", "keys"));
  EXPECT_THAT(find_losses(directory)->back().text, ::testing::HasSubstr("usage.key"));
  put_state("gpu1", "licensed", true);
  put("chips/gpu0/usage.records");
  put("authority/log/checkpoint");
  EXPECT_THAT(kinds(), ::testing::ElementsAre("gpus", "usage", "keys", "keys", "log"));
  EXPECT_THAT(find_losses(directory)->front().text, ::testing::HasSubstr("GPUs: gpu1."));
}

TEST_F(Uninstall, ListsReplacedAuthoritiesAndAJoinedService) {
  put("authority.replaced-1/log/checkpoint");
  settings.joined = {NodeRole::witness, "http://127.0.0.1:7100", ""};
  put("law/settings.json", print_settings(settings));
  EXPECT_THAT(kinds(), ::testing::ElementsAre("keys", "keys", "log", "charter"));
  EXPECT_THAT(find_losses(directory)->back().text, ::testing::HasSubstr("--replace witness-"));
}

TEST_F(Uninstall, RemovesTheDirectoryIfNothingElseIsInIt) {
  for (const char* const name :
       {"chips/gpu0/chip.key", "log/up.log.1", "mirror-a/log-12/tile/0",
        "parties/owner/client/signer.credential", "authority.replaced-12/log/checkpoint",
        "restore.sealed", "gate.lock"})
    put(name);
  EXPECT_TRUE(remove_installation(directory).value().empty());
  EXPECT_FALSE(std::filesystem::exists(directory.root()));
}

TEST_F(Uninstall, KeepsFilesThatAreNotItsOwn) {
  const std::array others{"notes.txt", "log/nginx.log", "chips/plan", "backups/1/authority.db",
                          "authority.replaced-1.tar"};
  for (const char* const name : others)
    put(name);
  std::filesystem::create_directory_symlink(directory.part("backups"), directory.chip("gpu0"));
  EXPECT_THAT(
      remove_installation(directory).value(),
      ::testing::ElementsAre("authority.replaced-1.tar", "backups", "chips", "log", "notes.txt"));
  for (const char* const name : others)
    EXPECT_TRUE(std::filesystem::exists(directory.part(name))) << name;
  put("terms.json");
  EXPECT_EQ(remove_installation(directory).error().error.code, errc::installation_none);
  EXPECT_TRUE(std::filesystem::exists(directory.terms()));
}

TEST_F(Uninstall, RefusesWhileTheInstallationRuns) {
  const auto lock = tlog::FolderLock::take(directory.root());
  EXPECT_EQ(remove_installation(directory).error().error.code, errc::folder_locked);
  EXPECT_TRUE(std::filesystem::exists(directory.settings()));
}

TEST_F(Uninstall, FinishesAnInterruptedRemoval) {
  put("chips/gpu1/chip.key");
  std::filesystem::rename(directory.law(), directory.part("law.uninstalling"));
  EXPECT_TRUE(is_being_uninstalled(directory));
  EXPECT_TRUE(remove_installation(directory).value().empty());
}

}  // namespace
}  // namespace daymark::installation
