#include "daymark/authority/orders/charter_chain.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "daymark/crypto/ports.h"

namespace daymark::authority {
namespace {

/// A charter is its bytes here: nothing of it is read.
std::vector<Byte> bytes(Byte name) {
  return {name, 1, 2};
}

Digest hash(Byte name) {
  return crypto::sha256(bytes(name));
}

UnixMillis day(std::int64_t number) {
  return UnixMillis{} + days(number);
}

class CharterChainTest : public ::testing::Test {
 protected:
  /// Order `name` replaces `old` by charter `name`; logged on a day, it binds three days later.
  void amend(Byte old, Byte name, std::int64_t logged) {
    chain.add({Digest{name}, hash(old), {day(logged), {}}, day(logged + 3)}, bytes(name));
  }

  [[nodiscard]] std::string names() const {
    std::string out;
    for (const CharterLink* const link : chain.links())
      out += static_cast<char>(link->charter.encoded.front());
    return out;
  }

  CharterChain chain{bytes('a')};
};

TEST_F(CharterChainTest, EachHoldsUntilTheNextBinds) {
  EXPECT_EQ(chain.in_force(day(0)).hash, hash('a'));
  EXPECT_EQ(chain.waiting(day(0)), nullptr);
  amend('a', 'b', 10);
  EXPECT_EQ(chain.in_force(day(12)).hash, hash('a'));
  EXPECT_EQ(chain.waiting(day(12))->hash, hash('b'));
  EXPECT_EQ(chain.in_force(day(13)).hash, hash('b'));
  EXPECT_EQ(chain.waiting(day(13)), nullptr);
  EXPECT_EQ(term_at(chain, hash('a'), day(13) - Millis{1}), Term::held);
  EXPECT_EQ(term_at(chain, hash('a'), day(13)), Term::left);
  EXPECT_EQ(term_at(chain, hash('b'), day(13) - Millis{1}), Term::ahead);
  EXPECT_EQ(term_at(chain, hash('b'), day(400)), Term::held);
}

TEST_F(CharterChainTest, OfTwoAmendmentsTheFirstLoggedCountsWhicheverComesFirst) {
  amend('a', 'c', 11);
  amend('c', 'd', 20);
  EXPECT_EQ(names(), "acd");
  const DatedCharter& kept = *chain.find(hash('d'));
  amend('a', 'b', 10);
  EXPECT_EQ(names(), "ab");
  amend('b', 'e', 30);
  EXPECT_EQ(names(), "abe");
  // What is no link is known, and never held.
  EXPECT_EQ(&kept, chain.find(hash('d')));
  EXPECT_EQ(term_at(chain, hash('c'), day(15)), Term::left);
  EXPECT_EQ(chain.find(hash('x')), nullptr);
}

TEST_F(CharterChainTest, TheSameAgainChangesNothing) {
  amend('a', 'b', 10);
  amend('a', 'b', 5);
  EXPECT_EQ(names(), "ab");
  EXPECT_EQ(chain.find(hash('b'))->from, day(13));
}

/// Revisions keep a lawful chain from it; a damaged record must not hang the authority.
TEST_F(CharterChainTest, ACircleHasAnEnd) {
  amend('a', 'b', 10);
  amend('b', 'a', 20);
  EXPECT_EQ(names(), "aba");
}

}  // namespace
}  // namespace daymark::authority
