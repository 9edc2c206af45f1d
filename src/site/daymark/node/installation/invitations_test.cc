#include "daymark/node/installation/invitations.h"

#include <gtest/gtest.h>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::installation {
namespace {

struct Invitations : ::testing::Test {
  [[nodiscard]] authority::Grants grants() const {
    return authority::GrantFolder(directory.part("authority")).read().value();
  }

  tlog::testing::TemporaryFolder temporary;
  Directory directory{temporary.path()};
  UnixMillis now{1'796'083'200'000};
  crypto::SeededRandom random{1};
};

TEST_F(Invitations, TokenIsGrantedForItsRoleAndNamesTheCharter) {
  Settings settings;
  const InvitationRequest request{settings, bytes_of("charter"), "witness"};
  const Invitation local = invite(directory, request, now, random).value();
  EXPECT_FALSE(local.is_reachable);
  EXPECT_EQ(local.expires, now + days(1));
  EXPECT_EQ(local.token.charter, crypto::sha256(bytes_of("charter")));
  const authority::Grants granted = grants();
  const auto grant = granted.of(local.token.credential);
  ASSERT_TRUE(grant);
  EXPECT_EQ(grant->scope.role, authority::Role::newcomer);
  EXPECT_EQ(grant->scope.purpose, authority::purpose_named("witness"));
  settings.address = "192.0.2.7";
  EXPECT_TRUE(invite(directory, request, now, random).value().is_reachable);
}

TEST_F(Invitations, ConsoleLinkRevokesThePreviousOne) {
  Context context;
  context.authority = "http://127.0.0.1:7100";
  context.fingerprint = "ab";
  const std::string page = "http://127.0.0.1:7100/#/fleet?trust=ab";
  EXPECT_EQ(console_link(directory, context, now, random).value(), page) << "no authority here";
  ASSERT_TRUE(make_folder(directory.part("authority")));
  ASSERT_TRUE(make_folder(directory.client()));
  const auto next_credential = [&] {
    return console_link(directory, context, now, random).value().substr((page + "&token=").size());
  };
  const std::string first = next_credential();
  EXPECT_TRUE(grants().of(first));
  const std::string second = next_credential();
  EXPECT_FALSE(grants().of(first));
  EXPECT_TRUE(grants().of(second));
}

}  // namespace
}  // namespace daymark::installation
