// States that release 810b736 saved (tests/vectors/governor): they read, go on, and are saved in
// today's form.
#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/governor/governor_testing.h"

namespace daymark::governor {
namespace {

using namespace daymark::governor::testing;

/// A chip of that release with the governor of this one.
class StoredChip {
 public:
  explicit StoredChip(int number) {
    const std::string folder = std::string(DAYMARK_SOURCE_DIR) +
                               "/tests/vectors/governor/810b736/chip" + std::to_string(number) +
                               "/";
    platform_.chip =
        crypto::parse_key_pair(read_text(folder + "chip.key", 1024).value()).value().sign;
    platform_.peak = {TeraOps{1000}};
    storage_.count = std::stoull(read_text(folder + "counter", 32).value());
    const unsigned slot = storage_.count % 2;
    storage_.slots.at(slot) =
        read_file(folder + "slot-" + std::to_string(slot), slot_size_max).value();
    EXPECT_EQ(version(), 1);
    start();
  }

  void start() {
    governor_ = std::make_unique<Governor>(platform_, storage_, random_);
    EXPECT_EQ(order::testing::verdict(governor_->start(TickMillis{1000})), "ok");
  }

  [[nodiscard]] Status status() {
    // What it views: until the next call.
    owned_ = client_.status().value();
    return owned_.status;
  }

  [[nodiscard]] Client& client() { return client_; }

  [[nodiscard]] const State& state() const { return governor_->state(); }

  /// Of the state in the newest slot.
  [[nodiscard]] int version() const {
    return storage_.slots.at(storage_.count % 2).at(sizeof(Digest) + 1);
  }

 private:
  Platform platform_;
  MemoryStorage storage_;
  crypto::SeededRandom random_{1};
  std::unique_ptr<Governor> governor_;
  OwnedStatus owned_;
  Client client_{[this](ByteView request) -> Outcome<std::vector<Byte>> {
    std::vector<Byte> response(response_size_max);
    const auto answer = governor_->handle(TickMillis{2000}, request, response);
    if (!answer) return std::unexpected(Failure(answer.error()));
    response.resize(answer->size());
    return response;
  }};
};

TEST(StoredStateTest, ALicenceAndAnAnnouncedSuspensionStand) {
  StoredChip chip(1);
  const Status status = chip.status();
  EXPECT_EQ(status.standing, Standing::grace) << "it knows no time yet";
  EXPECT_EQ(status.current.id, 10U);
  EXPECT_EQ(to_rfc3339(status.current.not_before), "2027-03-03T12:00:25Z");
  EXPECT_EQ(to_rfc3339(status.current.not_after), "2027-03-04T12:00:25Z");
  EXPECT_EQ(status.current.allowance.value, 1'000'000'000U);
  EXPECT_EQ(status.current.used.value, 225'300U);
  EXPECT_EQ(status.current.cluster_max, 16U);
  EXPECT_TRUE(status.current.fenced);
  ASSERT_EQ(status.pending_count, 1U);
  EXPECT_EQ(status.pending[0].kind, order::OrderKind::suspend);
  EXPECT_EQ(to_rfc3339(status.pending[0].binds_at), "2027-03-04T18:00:31Z");
  EXPECT_EQ(to_rfc3339(status.pending[0].until), "2027-03-05T06:00:31Z");
  EXPECT_EQ(status.fleet_head.seq, 2U);
  EXPECT_EQ(status.own_head.seq, 2U);
}

TEST(StoredStateTest, ASuspensionGoesOn) {
  StoredChip chip(2);
  const Status status = chip.status();
  EXPECT_EQ(status.standing, Standing::suspended);
  EXPECT_EQ(to_rfc3339(status.suspended_until), "2027-03-04T18:00:13Z");
  EXPECT_EQ(status.current.id, 9U);
}

TEST(StoredStateTest, ADenialIsKnown) {
  StoredChip chip(3);
  const Status status = chip.status();
  EXPECT_EQ(status.standing, Standing::grace);
  EXPECT_EQ(status.denied, 10U);
  EXPECT_EQ(status.current.id, 4U);
}

TEST(StoredStateTest, ATransferredChipIsOfItsNewFleet) {
  StoredChip chip(7);
  const Status status = chip.status();
  EXPECT_EQ(to_hex(status.fleet.view()), "0de6065a861513023923877393c66f5b");
  EXPECT_EQ(status.fleet_head.seq, 0U);
  EXPECT_EQ(status.own_head.seq, 2U);
  EXPECT_EQ(status.current.id, 8U);
}

TEST(StoredStateTest, TheNextSaveIsInTodaysForm) {
  for (const int number : {1, 2, 3, 7}) {
    SCOPED_TRACE(number);
    StoredChip chip(number);
    const Status before = chip.status();
    ASSERT_EQ(verdict(chip.client().request_renewal()), "ok");
    EXPECT_EQ(chip.version(), 3);
    const order::StreamHead own = chip.state().own;
    chip.start();
    const Status after = chip.status();
    EXPECT_EQ(after.standing, before.standing);
    EXPECT_EQ(after.charter, before.charter);
    EXPECT_EQ(after.current.not_after, before.current.not_after);
    EXPECT_EQ(after.current.used, before.current.used);
    EXPECT_EQ(after.suspended_until, before.suspended_until);
    EXPECT_EQ(after.pending_count, before.pending_count);
    EXPECT_EQ(after.denied, before.denied);
    EXPECT_EQ(chip.state().own, own);
  }
}

}  // namespace
}  // namespace daymark::governor
