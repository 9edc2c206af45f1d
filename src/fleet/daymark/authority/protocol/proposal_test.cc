#include "daymark/authority/protocol/proposal.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/cbor/cose.h"
#include "daymark/order/order_testing.h"

namespace daymark::authority {
namespace {

class ProposalFormatTest : public ::testing::Test {
 protected:
  std::vector<Byte> decline_by(const crypto::KeyPair& pair, const Digest& item) const {
    crypto::SecretSigner key(pair.sign);
    return sign_decline(item, world.charter().fleet, key).value();
  }

  order::testing::World world;
};

TEST_F(ProposalFormatTest, ADeclineCountsForOnePartyAndOneItem) {
  const std::vector messages{decline_by(world.party("maker").spare, Digest{1}),
                             decline_by(world.party("owner").key, Digest{2}),
                             decline_by(crypto::generate_keys("other", world.random()), Digest{1})};
  EXPECT_EQ(decliners(messages, Digest{1}, world.charter()), party_bit(1));
  EXPECT_EQ(order::testing::verdict(open_decline(messages[0], world.other_fleet())),
            "order_charter");
}

TEST_F(ProposalFormatTest, ADeclineIsNoSignatureOnTheOrder) {
  order::OrderFile file = world.policy({});
  const crypto::KeyPair& key = world.party("owner").key;
  const auto decline = decline_by(key, order::parse_order(file.payload)->hash);
  file.signatures.push_back(
      {crypto::key_id(crypto::ed25519_public(key.sign)), cbor::parse_sign1(decline)->signature});
  EXPECT_EQ(order::testing::verdict(order::verify_signatures(file, world.charter())),
            "cose_signature");
}

/// True if `set` completes the quorum with parties that are free to sign, and needs its first one.
bool completes_quorum(const tlog::Policy& quorum, tlog::MemberSet set, tlog::MemberSet signers,
                      tlog::MemberSet declined) {
  return quorum.met_by(signers | set) && (set & (signers | declined)) == 0 &&
         (set == 0 || !quorum.met_by(signers | (set & (set - 1))));
}

TEST_F(ProposalFormatTest, RemainingSignersAgreeWithTheQuorumPolicy) {
  const order::Charter& charter = world.charter();
  const tlog::MemberSet all = party_bit(charter.party_count) - 1;
  for (const auto kind : {order::OrderKind::suspend, order::OrderKind::amend}) {
    const tlog::Policy quorum = order::quorum_of(charter, kind).value();
    for (tlog::MemberSet both = 0; both < party_bit(2 * charter.party_count); both += 3) {
      const tlog::MemberSet signers = both & all;
      const tlog::MemberSet declined = both >> charter.party_count;
      const auto sets = remaining_signers(charter, kind, signers, declined);
      EXPECT_EQ(!sets.empty(), quorum.met_by(signers | (all & ~declined)));
      for (const tlog::MemberSet set : sets)
        EXPECT_TRUE(completes_quorum(quorum, set, signers, declined));
    }
  }
}

RC_GTEST_FIXTURE_PROP(ProposalFormatTest, ADamagedListIsRefusedOrReadExactly, (Byte flip)) {
  const std::vector<Byte> decline = decline_by(world.party("owner").key, Digest{1});
  const ProposalList list{{{{1, 2, 3}, "overtaken"}}, {decline}, world.now};
  std::vector<Byte> encoded = print_proposal_list(list);
  RC_ASSERT(parse_proposal_list(encoded).value() == list);
  encoded[*rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, encoded.size()))] ^= flip;
  const Result<ProposalList> parsed = parse_proposal_list(encoded);
  if (!parsed) return;
  RC_ASSERT(print_proposal_list(*parsed) == encoded);
  for (const std::vector<Byte>& message : parsed->declines)
    RC_ASSERT(open_decline(message, world.charter()).has_value() == (message == decline));
}

}  // namespace
}  // namespace daymark::authority
