#include "daymark/node/installation/setup.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/order/charter/check.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::installation {
namespace {

namespace fs = std::filesystem;

struct InstallationSetup : ::testing::Test {
  InstallationSetup() { settings.chips.push_back({"gpu0", "H100", "1", "", 0}); }

  Outcome<void> make() { return create_installation(directory, settings, now, random); }

  tlog::testing::TemporaryFolder temporary;
  Directory directory{temporary.path() + "/home"};
  Settings settings;
  UnixMillis now = SystemClock().now();
  crypto::SystemRandom random;
};

TEST_F(InstallationSetup, CreatesAnObserveOnlyTrialCharter) {
  ASSERT_TRUE(make());
  const auto bytes = read_file(directory.charter());
  ASSERT_TRUE(bytes);
  const auto charter = order::parse_charter(*bytes);
  ASSERT_TRUE(charter);
  EXPECT_TRUE(charter->trial);
  EXPECT_EQ(charter->silence.action, order::OnSilence::observe);
  EXPECT_TRUE(order::check_charter(*charter).empty()) << "a trial is refused for nothing";
  EXPECT_FALSE(order::judge_charter(*charter).findings.empty()) << "one person holds every key";
}

TEST_F(InstallationSetup, KeepsSecretsToTheUser) {
  ASSERT_TRUE(make());
  for (const char* name : {key::owner, key::maker, key::log, key::witness, key::beacon})
    EXPECT_TRUE(crypto::read_key_pair(directory.secret_key(name))) << name;
  EXPECT_EQ(fs::status(directory.keys()).permissions() & fs::perms::all, fs::perms::owner_all);
}

TEST_F(InstallationSetup, StartsAgainAfterACrash) {
  // This is what remains if setup is killed half-way.
  ASSERT_TRUE(make_folder(directory.root() + "/unfinished/law/keys"));
  ASSERT_TRUE(write_text(directory.root() + "/unfinished/law/keys/owner.key", "half"));
  ASSERT_TRUE(make());
  EXPECT_TRUE(crypto::read_key_pair(directory.secret_key(key::owner)));
  EXPECT_FALSE(fs::exists(directory.root() + "/unfinished"));
}

TEST_F(InstallationSetup, NeverReplacesACharter) {
  ASSERT_TRUE(make());
  const auto before = read_file(directory.charter());
  EXPECT_FALSE(make());
  EXPECT_EQ(read_file(directory.charter()).value(), before.value());
}

}  // namespace
}  // namespace daymark::installation
