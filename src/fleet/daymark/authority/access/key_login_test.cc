#include "daymark/authority/access/key_login.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/protocol/proposal.h"
#include "daymark/base/hex.h"

namespace daymark::authority {
namespace {

class KeyLoginTest : public ::testing::Test {
 protected:
  std::string login_by(const crypto::KeyPair& pair) const {
    crypto::SecretSigner key(pair.sign);
    return make_key_login(world.charter().fleet, world.now, key).value();
  }

  std::string_view verdict_of(const std::string& token, Millis later = {},
                              std::string_view path = "/orders") const {
    return testing::verdict(admit_key_login(token, path, world.charter(), world.now + later));
  }

  order::testing::World world;
};

TEST_F(KeyLoginTest, AKeyAndItsSpareAreTheSameCaller) {
  for (const crypto::KeyPair* key : {&world.party("owner").key, &world.party("owner").spare}) {
    const Caller caller =
        admit_key_login(login_by(*key), "/orders", world.charter(), world.now).value();
    EXPECT_EQ(caller.role, Role::signer);
    EXPECT_EQ(caller.grant, "party:owner");
  }
}

TEST_F(KeyLoginTest, IsShortLived) {
  const std::string token = login_by(world.party("maker").key);
  EXPECT_EQ(verdict_of(token, minutes(15) - seconds(1)), "ok");
  EXPECT_EQ(verdict_of(token, minutes(15)), "authority_key_refused");
  EXPECT_EQ(verdict_of(token, -minutes(5)), "ok");
  EXPECT_EQ(verdict_of(token, -minutes(6)), "authority_key_refused");
}

TEST_F(KeyLoginTest, RefusesOtherKeysFleetsAndPurposes) {
  EXPECT_EQ(verdict_of(login_by(crypto::generate_keys("other", world.random()))),
            "authority_key_refused");
  crypto::SecretSigner key(world.party("owner").key.sign);
  EXPECT_EQ(verdict_of(make_key_login(FleetId{}, world.now, key).value()), "authority_key_refused");
  const auto decline = sign_decline(Digest{1}, world.charter().fleet, key).value();
  EXPECT_EQ(verdict_of("daymark-key-" + to_hex(decline)), "authority_key_refused");
}

TEST_F(KeyLoginTest, DisclosesOnlyWhatTheCharterDiscloses) {
  order::Charter source = world.source();
  for (order::Party& party : std::span(source.parties).first(source.party_count)) {
    if (party.name == "authority") party.reads = 0;
  }
  world.set_charter(source);
  const std::string token = login_by(world.party("authority").key);
  EXPECT_EQ(verdict_of(token, {}, "/orders"), "authority_role_denied");
  for (const char* path : {"/proposals", "/batches/draft", "/admissions"})
    EXPECT_EQ(verdict_of(token, {}, path), "ok") << path << ": it signs licences and enrolments";
  const Caller caller = admit_key_login(token, "/proposals", world.charter(), world.now).value();
  EXPECT_FALSE(caller_may_read(caller, world.charter(), order::OrderKind::suspend));
  EXPECT_TRUE(caller_may_read(caller, world.charter(), order::OrderKind::license));
}

RC_GTEST_FIXTURE_PROP(KeyLoginTest, NoDamagedLoginIsAccepted, (bool truncate)) {
  std::string token = login_by(world.party("owner").key);
  const auto at = *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, token.size()));
  const char digit = *rc::gen::elementOf(std::string("0123456789abcdef"));
  RC_PRE(token[at] != digit);
  token[at] = digit;
  if (truncate) token.resize(at);
  RC_ASSERT(verdict_of(token) == "authority_key_refused");
}

}  // namespace
}  // namespace daymark::authority
