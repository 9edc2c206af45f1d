#include "daymark/node/installation/first_start.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/join_token.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::installation {
namespace {

using ::testing::HasSubstr;

struct FirstStart : ::testing::Test {
  FirstStart() {
    options.chips = "simulated:2";
    options.location = "1.35,103.8";
  }

  Outcome<Settings> open() {
    DAYMARK_TRY(const OpenedInstallation opened, open_or_create(directory, options, now, random));
    return opened.settings;
  }

  tlog::testing::TemporaryFolder temporary;
  Directory directory{temporary.path() + "/home"};
  SetupOptions options;
  UnixMillis now{1'796'083'200'000};
  crypto::SeededRandom random{1};
};

TEST_F(FirstStart, AcceptsTheProfileOnlyIfTheFirstOrTheCurrentCharterHasIt) {
  ASSERT_TRUE(open());
  options.owner_controlled = true;
  EXPECT_THAT(open().error().detail, HasSubstr("not owner-controlled"));
  const Directory owned(temporary.path() + "/owned");
  ASSERT_TRUE(open_or_create(owned, options, now, random));
  ASSERT_TRUE(save_current_charter(directory, read_file(owned.charter()).value()));
  EXPECT_TRUE(open());
  ASSERT_TRUE(save_current_charter(owned, read_file(directory.charter()).value()));
  EXPECT_TRUE(open_or_create(owned, options, now, random));
}

TEST_F(FirstStart, StoresTheOptionsAndAcceptsThemAgain) {
  const auto first = open();
  ASSERT_TRUE(first) << describe(first.error());
  EXPECT_EQ(first->chips.size(), 2U);
  EXPECT_DOUBLE_EQ(first->longitude, 103.8);
  const auto charter = read_file(directory.charter()).value();
  options.listen = first->endpoint(0);
  EXPECT_EQ(print_settings(open().value()), print_settings(*first));
  options = {};
  EXPECT_EQ(print_settings(open().value()), print_settings(*first));
  EXPECT_EQ(read_file(directory.charter()).value(), charter);
}

TEST_F(FirstStart, NamesAnOptionThatContradictsTheInstallation) {
  ASSERT_TRUE(open());
  const auto refusal = [&](std::string SetupOptions::* option, const std::string& value) {
    options = {};
    options.*option = value;
    const auto again = open();
    return again || again.error().error.code != errc::installation_other ? ""
                                                                         : again.error().detail;
  };
  EXPECT_THAT(refusal(&SetupOptions::chips, "simulated:3"), HasSubstr("--gpu-source"));
  EXPECT_THAT(refusal(&SetupOptions::location, "0,0"), HasSubstr("--location"));
  EXPECT_THAT(refusal(&SetupOptions::listen, "127.0.0.1:1"), HasSubstr("--listen"));
  EXPECT_THAT(refusal(&SetupOptions::parties, "keys"), HasSubstr("--parties"));
  const JoinToken token{"http://127.0.0.1:1", {}, {}, "daymark-credential-" + std::string(64, 'a')};
  EXPECT_THAT(refusal(&SetupOptions::join, print_token(token)), HasSubstr("join this fleet"));
}

TEST_F(FirstStart, RefusesAWildcardAddressAndAnUnknownRole) {
  options.listen = "0.0.0.0:7100";
  EXPECT_THAT(open().error().detail, HasSubstr("--advertise"));
  options.join = "token";
  options.role = "printer";
  EXPECT_THAT(open().error().detail, HasSubstr("--as must be"));
  EXPECT_FALSE(read_settings(directory));
}

TEST_F(FirstStart, AcceptsTheSamePartiesAgainButNoOthers) {
  options.parties = temporary.path() + "/parties";
  ASSERT_TRUE(make_folder(options.parties));
  for (const char* const name : {"owner", "maker", "regulator", "authority"})
    ASSERT_TRUE(crypto::write_keys(crypto::generate_keys(name, random), options.parties));
  ASSERT_TRUE(open());
  EXPECT_TRUE(open());
  const crypto::PublicKeys other = crypto::public_keys(crypto::generate_keys("maker", random));
  ASSERT_TRUE(write_text(options.parties + "/maker.pub", crypto::print_public_keys(other)));
  EXPECT_THAT(open().error().detail, HasSubstr("--parties"));
}

TEST_F(FirstStart, AcceptsTheFirstAddressAfterAMove) {
  Settings settings = open().value();
  options.listen = settings.endpoint(0);
  settings.address = "127.0.0.2";
  ASSERT_TRUE(write_text(directory.settings(), print_settings(settings)));
  EXPECT_EQ(open().value().address, "127.0.0.2");
}

TEST_F(FirstStart, AJoinedGpuHostRestartsWithAnyListenAddress) {
  Settings settings = open().value();
  settings.joined = JoinedFleet{NodeRole::host, "http://127.0.0.1:1", {}, {}};
  ASSERT_TRUE(write_text(directory.settings(), print_settings(settings)));
  options.listen = "127.0.0.1:31110";
  const auto again = open();
  EXPECT_TRUE(again) << describe(again.error());
}

TEST_F(FirstStart, MistypedTokenFileIsNotABadToken) {
  options.join = "/nonexistent/join.token";
  EXPECT_EQ(open().error().error.code, errc::file_not_opened);
  options.join = "daymark-join-AAAA";
  EXPECT_EQ(open().error().error.code, errc::installation_token);
}

TEST_F(FirstStart, DamagedSettingsNameTheFileAndTheField) {
  ASSERT_TRUE(open());
  ASSERT_TRUE(write_text(directory.settings(), R"({"address": "::1", "port": "7100"})"));
  const Failure why = open().error();
  EXPECT_EQ(why.error.code, errc::json_malformed);
  EXPECT_EQ(why.subject, directory.settings());
  EXPECT_THAT(why.detail, HasSubstr("\"port\""));
}

}  // namespace
}  // namespace daymark::installation
