#include "daymark/authority/orders/cosignature_rounds.h"

#include <atomic>
#include <chrono>
#include <future>

#include <gtest/gtest.h>

namespace daymark::authority {
namespace {

// The patience for a quorum is a day, so a round that waited for the hanging peer would never end.
TEST(CosignatureRounds, APeerThatHangsHoldsUpNobodyAndCatchesUp) {
  std::promise<void> wakes;
  std::promise<void> caught_up;
  const std::shared_future<void> awake = wakes.get_future();
  CosignatureRounds rounds(
      [&](const net::WitnessPeer& peer, const std::string& checkpoint) {
        if (peer.url == "hangs") awake.wait();
        if (peer.url == "hangs" && checkpoint == "second") caught_up.set_value();
        return PeerAnswer{checkpoint, {}};
      },
      {days(1), Millis{1}});
  const std::vector<net::WitnessPeer> peers{{"hangs", "a"}, {"answers", "b"}};
  const auto first =
      rounds.gather(peers, "first", [](const auto& got) { return got[1].has_value(); });
  EXPECT_FALSE(first[0]);
  // Now the quorum needs it.
  const auto second =
      rounds.gather(peers, "second", [](const auto& got) { return got[0].has_value(); });
  EXPECT_FALSE(second[0]);
  EXPECT_EQ(second[1].value().cosigned, "second");
  wakes.set_value();
  caught_up.get_future().wait();
}

// The pause gives a second request the time to overlap. A correct run does not depend on its
// length.
TEST(CosignatureRounds, AServerWithTwoKeysGetsOneRequestAtATime) {
  std::atomic<int> under_way = 0;
  CosignatureRounds rounds(
      [&](const net::WitnessPeer&, const std::string& checkpoint) {
        EXPECT_EQ(++under_way, 1);
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
        --under_way;
        return PeerAnswer{checkpoint, {}};
      },
      {days(1), days(1)});
  const auto answers = rounds.gather({{"server", "witness"}, {"server", "mirror"}}, "head",
                                     [](const auto&) { return false; });
  EXPECT_TRUE(answers[0] && answers[1]);
}

}  // namespace
}  // namespace daymark::authority
