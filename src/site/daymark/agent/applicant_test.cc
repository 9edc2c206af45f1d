// A chip that asks to be enrolled, at a real authority over HTTP.
#include "daymark/agent/applicant.h"

#include <gtest/gtest.h>

#include "daymark/authority/authority.h"
#include "daymark/authority/chip_testing.h"
#include "daymark/authority/protocol/grants_testing.h"
#include "daymark/authority/serving_testing.h"
#include "daymark/base/manual_clock.h"
#include "daymark/crypto/key_file.h"

namespace daymark::agent {
namespace {

using authority::AuthorityClient;
using authority::Role;
using governor::testing::verdict;

class ApplicantTest : public ::testing::Test {
 protected:
  [[nodiscard]] AuthorityClient client_of(Role role) {
    return AuthorityClient(served.url(), {ring.grant(role, {}, office.world.now)});
  }

  /// All three parties sign for whoever waits.
  void admit() {
    const AuthorityClient signer = client_of(Role::signer);
    auto waiting = signer.admissions();
    ASSERT_TRUE(waiting);
    for (authority::Admission& admission : *waiting) {
      for (const char* const party : {"maker", "owner", "authority"}) {
        crypto::SecretSigner key(office.world.party(party).key.sign);
        EXPECT_EQ(verdict(authority::add_say(admission, office.world.charter(), key,
                                             office.world.now, office.world.random())),
                  "ok");
      }
      EXPECT_EQ(signer.post_admission(admission), true);
    }
  }

  authority::testing::Office office;
  authority::testing::KeyRing ring{office.world.random()};
  authority::Authority authority{{office.records.get(), &office.archive, office.publisher.get(),
                                  office.renewals.get(), &office.clock, &office.world.random(),
                                  office.world.encoded_charter(), &ring}};
  authority::testing::Serving served{
      [this](const net::HttpRequest& request) { return authority.handle(request); }};
  governor::testing::Device device{office.world, 1};
  AuthorityClient agent{client_of(Role::agent)};
  Applicant applicant{device.client(), agent, {"H100", "1652"}};
};

TEST_F(ApplicantTest, AsksUntilTheChipIsEnrolled) {
  EXPECT_EQ(applicant.step(), false);
  EXPECT_EQ(applicant.step(), false);
  EXPECT_EQ(client_of(Role::signer).admissions()->size(), 1U) << "one wish, said twice";
  admit();
  EXPECT_EQ(applicant.step(), true);
  EXPECT_EQ(device.client().status()->status.standing, governor::Standing::observing);
  EXPECT_EQ(applicant.step(), true) << "there is nothing left to do";
}

TEST_F(ApplicantTest, GoesOnAfterARestartOfTheAgent) {
  EXPECT_EQ(applicant.step(), false);
  admit();
  Applicant next(device.client(), agent, {"H100", "1652"});
  EXPECT_EQ(next.step(), true);
}

/// The authority has logged an amendment that gives the maker a new key.
class AmendedApplicantTest : public ApplicantTest {
 protected:
  void SetUp() override {
    policy.trusted_charter = office.world.encoded_charter();
    policy.clock = &host_clock;
    policy.set_maker = [this](const crypto::PublicKey& key) -> Outcome<void> {
      maker = key;
      return {};
    };
    order::Charter next = office.world.successor();
    for (order::Party& party : next.parties)
      if (party.role == order::Role::maker) party.key = new_maker;
    order::OrderFile file = office.world.amend(next);
    office.world.sign(file, {"owner", "regulator-a", "maker"});
    ASSERT_EQ(verdict(client_of(Role::signer).submit(order::print_order_file(file))), "ok");
    office.world.now = office.world.now + office.world.charter().bounds.notice + hours(1);
  }

  Outcome<bool> step() {
    return Applicant(device.client(), agent, {"H100", "1652"}, policy).step();
  }

  crypto::PublicKey new_maker =
      crypto::ed25519_public(crypto::generate_keys("maker", office.world.random()).sign);
  ManualClock host_clock{office.world.now};
  EnrolmentPolicy policy;
  std::optional<crypto::PublicKey> maker;
};

TEST_F(AmendedApplicantTest, TakesTheNewMakerOnceTheNoticeHasPassedOnItsOwnClock) {
  EXPECT_EQ(verdict(step()), "order_charter");
  EXPECT_FALSE(maker);
  host_clock.set(office.world.now);
  EXPECT_EQ(step(), false);
  EXPECT_EQ(maker, new_maker);
}

TEST_F(AmendedApplicantTest, RefusesACharterThatDoesNotFollowFromTheTrustedOne) {
  host_clock.set(office.world.now);
  order::Charter other = office.world.charter();
  other.name = "Another fleet";
  ByteArray<order::charter_size_max> space{};
  const ByteView encoded = order::write_charter(other, space).value();
  policy.trusted_charter.assign(encoded.begin(), encoded.end());
  EXPECT_EQ(verdict(step()), "order_charter");
  EXPECT_FALSE(maker);
}

TEST_F(ApplicantTest, ATokenBecomesAnAgentOnce) {
  const std::string own = authority::make_credential(office.world.random());
  const Digest hash = authority::credential_hash(own).value();
  const AuthorityClient joiner = client_of(Role::newcomer);
  EXPECT_FALSE(joiner.helpers()) << "it may do nothing else";
  ASSERT_EQ(verdict(joiner.join(hash)), "ok");
  EXPECT_TRUE(AuthorityClient(served.url(), {own}).helpers());
  EXPECT_EQ(verdict(joiner.join(hash)), "authority_refused");
  const AuthorityClient late = client_of(Role::newcomer);
  office.world.now = office.world.now + days(2);
  EXPECT_EQ(verdict(late.join(Digest{1})), "authority_refused");
}

}  // namespace
}  // namespace daymark::agent
