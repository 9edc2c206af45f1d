// Chips, witnesses and beacons that wait, and what it takes until they no longer do.
#include "daymark/authority/gpus/admissions.h"

#include <gtest/gtest.h>

#include "daymark/authority/chip_testing.h"
#include "daymark/base/hex.h"

namespace daymark::authority {
namespace {

using governor::testing::Device;
using testing::verdict;

class AdmissionsTest : public ::testing::Test {
 protected:
  /// What the chip says to the charter in force.
  Admission ask(Device& asked) {
    EXPECT_TRUE(asked.client().begin_enrolment());
    Admission out{asked.chip.key, "H100", "1652", {}, {}, {}};
    out.answer = asked.client().answer_enrolment(office.world.encoded_charter()).value();
    return out;
  }

  /// Adds what a party can, and hands it in; the answer of the desk.
  std::string sign(Admission& admission, const std::string& party) {
    crypto::SecretSigner signer(office.world.party(party).key.sign);
    const auto said =
        add_say(admission, office.world.charter(), signer, office.world.now, office.world.random());
    if (!said) return std::string(verdict(said));
    if (!*said) return "nothing to add";
    return hand_in(admission);
  }

  /// Only what the chip itself said.
  static Admission bare(const Admission& admission) {
    return {admission.chip, admission.model, admission.serial, admission.answer, {}, {}};
  }

  std::string hand_in(const Admission& admission) {
    const auto state = desk.take(print_admission(admission));
    if (!state) return std::string(verdict(state));
    return state->enrolled ? "enrolled" : "pending";
  }

  testing::Office office;
  Admissions desk{*office.records, *office.desk, office.clock};
  Device device{office.world, 1};
};

TEST_F(AdmissionsTest, EnrolsAChipOnceEachPartyHasSaidItsPart) {
  Admission admission = ask(device);
  EXPECT_EQ(hand_in(admission), "pending");
  EXPECT_EQ(sign(admission, "owner"), "nothing to add") << "the maker comes first";
  EXPECT_EQ(sign(admission, "maker"), "pending");
  EXPECT_EQ(sign(admission, "authority"), "nothing to add") << "the owner has not consented";
  EXPECT_EQ(sign(admission, "owner"), "pending");
  EXPECT_EQ(sign(admission, "owner"), "nothing to add") << "it has signed";
  EXPECT_EQ(desk.waiting()->size(), 1U);
  EXPECT_EQ(sign(admission, "authority"), "enrolled");
  EXPECT_TRUE(desk.waiting()->empty());
  EXPECT_EQ(hand_in(admission), "enrolled") << "an answer that was lost";
  const auto feed = office.desk->feed(device.chip.id, ~std::uint64_t{0} >> 1U, 0);
  ASSERT_EQ(feed->size(), 1U);
  EXPECT_EQ(verdict(device.client().enrol(testing::parts_of(feed->front()),
                                          office.world.encoded_charter())),
            "ok");
  EXPECT_EQ(office.records->chip(device.chip.id).value()->serial, "1652");
}

TEST_F(AdmissionsTest, GathersWhatPartiesAddApart) {
  Admission admission = ask(device);
  ASSERT_EQ(sign(admission, "maker"), "pending");
  // The agent repeats what the chip said, without what others have added.
  EXPECT_EQ(hand_in(bare(admission)), "pending");
  Admission known = desk.waiting()->front();
  EXPECT_FALSE(known.voucher.empty());
  ASSERT_EQ(sign(known, "owner"), "pending");
  Admission other = admission;
  EXPECT_EQ(sign(other, "owner"), "authority_order_overtaken") << "two drafts of one enrolment";
}

TEST_F(AdmissionsTest, BelievesNobody) {
  Admission admission = ask(device);
  Admission forged = admission;
  forged.answer.back() ^= 1;
  EXPECT_EQ(hand_in(forged), "order_answer");
  crypto::SecretSigner stranger(crypto::SecretKey{office.world.random().draw<32>()});
  EXPECT_EQ(verdict(add_say(admission, office.world.charter(), stranger, office.world.now,
                            office.world.random())),
            "order_signer_unknown");
  ASSERT_TRUE(vouch(admission, office.world.charter().owner()->key, stranger));
  EXPECT_EQ(hand_in(admission), "order_voucher");
  EXPECT_TRUE(desk.waiting()->empty());
}

TEST_F(AdmissionsTest, ANewAnswerBeginsAnew) {
  Admission admission = ask(device);
  ASSERT_EQ(sign(admission, "maker"), "pending");
  ASSERT_EQ(sign(admission, "owner"), "pending");
  const Admission later = ask(device);
  EXPECT_EQ(hand_in(later), "pending");
  ASSERT_EQ(desk.waiting()->size(), 1U);
  EXPECT_TRUE(desk.waiting()->front().voucher.empty());
}

TEST_F(AdmissionsTest, AnEnrolmentThatExpiredIsDraftedAgain) {
  Admission admission = ask(device);
  ASSERT_EQ(sign(admission, "maker"), "pending");
  ASSERT_EQ(sign(admission, "owner"), "pending");
  office.world.now = office.world.now + days(8);
  EXPECT_EQ(sign(admission, "authority"), "nothing to add");
  EXPECT_EQ(sign(admission, "owner"), "pending");
  EXPECT_EQ(sign(admission, "authority"), "enrolled");
}

TEST_F(AdmissionsTest, AnEnrolmentThatExpiredWhileWitnessesWereDownIsDraftedAgain) {
  Admission admission = ask(device);
  ASSERT_EQ(sign(admission, "maker"), "pending");
  ASSERT_EQ(sign(admission, "owner"), "pending");
  office.down = office.everybody();
  ASSERT_EQ(sign(admission, "authority"), "proof_quorum");
  EXPECT_TRUE(desk.waiting()->empty()) << "it lacks no signature";
  office.world.now = office.world.now + days(8);
  office.down.clear();
  EXPECT_EQ(hand_in(bare(admission)), "pending");
  ASSERT_EQ(desk.waiting()->size(), 1U);
  Admission again = desk.waiting()->front();
  ASSERT_EQ(sign(again, "maker"), "pending");
  ASSERT_EQ(sign(again, "owner"), "pending");
  EXPECT_EQ(sign(again, "authority"), "enrolled");
}

TEST_F(AdmissionsTest, NobodySignsAnotherOrderInPlaceOfTheEnrolment) {
  Device other{office.world, 2};
  Admission theirs = ask(other);
  ASSERT_EQ(sign(theirs, "maker"), "pending");
  ASSERT_EQ(sign(theirs, "owner"), "pending");
  Admission admission = ask(device);
  Admission borrowed = admission;
  borrowed.voucher = theirs.voucher;
  EXPECT_EQ(hand_in(borrowed), "order_voucher");
  ASSERT_EQ(sign(admission, "maker"), "pending");
  admission.order_file = theirs.order_file;
  EXPECT_EQ(hand_in(admission), "authority_admission_order");
  EXPECT_EQ(sign(admission, "authority"), "authority_admission_order");
}

TEST_F(AdmissionsTest, RequestsAreBoundedForEachHostAndEnd) {
  const auto host = [](const char* id) {
    return Caller{Role::agent, id, ChipId{}, {}, Purpose::host};
  };
  std::vector<Byte> last;
  for (std::size_t i = 0; i <= host_requests_max; ++i) {
    Device next{office.world, 10 + i};
    last = print_admission(ask(next));
    EXPECT_EQ(verdict(desk.take(last, host("a"))),
              i < host_requests_max ? "ok" : "authority_quota");
  }
  EXPECT_EQ(verdict(desk.take(last, host("b"))), "ok");
  EXPECT_EQ(verdict(desk.take(last, host("c"))), "authority_chip_denied");
  office.world.now = office.world.now + days(4);
  EXPECT_EQ(verdict(desk.take(last, host("b"))), "ok");
  office.world.now = office.world.now + days(4);
  EXPECT_EQ(desk.waiting()->size(), 1U) << "only the one that was repeated";
}

class HelperTest : public AdmissionsTest {
 protected:
  [[nodiscard]] std::vector<Byte> offer(Helper helper) const {
    helper.key = crypto::ed25519_public(key);
    return sign_helper(helper, key);
  }

  crypto::SecretKey key{office.world.random().draw<32>()};
  Helper beacon{HelperKind::beacon, "quay", {}, "192.0.2.1:7104", {13'500'000, -1}, {1000}};
};

TEST_F(HelperTest, KeepsTheLatestWordOfEachKey) {
  ASSERT_TRUE(desk.take_helper(offer(beacon)));
  beacon.address = "192.0.2.2:7104";
  beacon.said = {2000};
  ASSERT_TRUE(desk.take_helper(offer(beacon)));
  beacon.address = "192.0.2.3:7104";
  beacon.said = {1500};
  EXPECT_EQ(desk.take_helper(offer(beacon))->address, "192.0.2.2:7104") << "a replay";
  ASSERT_EQ(desk.helpers()->size(), 1U);
  const auto kept = open_helper(desk.helpers()->front());
  ASSERT_TRUE(kept);
  EXPECT_EQ(kept->address, "192.0.2.2:7104");
  EXPECT_EQ(kept->place, (order::PlaceE7{13'500'000, -1}));
}

TEST_F(HelperTest, RefusesWhatNoKeySaysOfItselfAndWhatNoPolicyCouldName) {
  std::vector<Byte> moved = offer(beacon);
  moved.at(moved.size() / 2) ^= 1;
  EXPECT_FALSE(desk.take_helper(moved));
  beacon.name = "two words";
  EXPECT_EQ(verdict(desk.take_helper(offer(beacon))), "key_invalid");
  beacon.name = "quay";
  beacon.address = "http://a\nwitness x";
  EXPECT_EQ(verdict(desk.take_helper(offer(beacon))), "key_invalid");
  beacon.address = "192.0.2.1:7104";
  beacon.place.latitude = 900'000'001;
  EXPECT_EQ(verdict(desk.take_helper(offer(beacon))), "cbor_range");
  EXPECT_TRUE(desk.helpers()->empty());
}

}  // namespace
}  // namespace daymark::authority
