#include <gtest/gtest.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/crypto/random.h"
#include "daymark/order/content_writer.h"
#include "daymark/sim/fleet/direct_authority.h"
#include "daymark/sim/fleet/fleet_parties.h"
#include "daymark/sim/fleet/memory_slots.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::sim {

namespace {

Digest charter_hash(std::uint64_t seed) {
  ManualClock clock{simulation_start};
  crypto::SeededRandom random(seed);
  return FleetParties::create({}, clock, random).value()->charter().hash;
}

TEST(FleetParties, TheSeedDeterminesTheCharter) {
  EXPECT_EQ(charter_hash(1), charter_hash(1));
  EXPECT_NE(charter_hash(1), charter_hash(2));
}

TEST(FleetParties, KeepsItsCharterIfTheNewOneIsMalformed) {
  ManualClock clock{simulation_start};
  crypto::SeededRandom random(1);
  const auto parties = FleetParties::create({}, clock, random).value();
  const std::vector<Byte> before = parties->encoded_charter();
  EXPECT_FALSE(parties->set_charter({1, 2, 3}));
  EXPECT_EQ(parties->encoded_charter(), before);
  EXPECT_TRUE(equal(parties->charter().encoded, before));
}

class DirectAuthorityTest : public ::testing::Test {
 protected:
  DirectAuthorityTest() {
    AuthorityStorage storage{
        *archive,
        tlog::LogStore::create(directory.path() + "/log", parties->logs().front()).value(),
        {records.get(), std::make_unique<tlog::FolderDisk>(directory.path()),
         lanes::library_verifier()}};
    authority = DirectAuthority::open(*parties, std::move(storage), clock, random).value();
  }

  order::OrderFile enrolment() {
    EXPECT_TRUE(chip.restart());
    const std::vector<Byte> content = parties->enrolment_content(chip.client(), chip.key()).value();
    order::DraftRequest request;
    request.kind = order::OrderKind::enrol;
    request.times = {clock.now(), clock.now() + days(1), {}, {}};
    request.content = content;
    order::OrderFile file = parties->draft(request).value();
    EXPECT_TRUE(parties->sign(file, "owner") && parties->sign(file, "authority"));
    return file;
  }

  tlog::testing::TemporaryFolder directory;
  PosixCalls calls;
  SteppedClock clock{simulation_start};
  crypto::SeededRandom random{1};
  std::unique_ptr<FleetParties> parties = FleetParties::create({}, clock, random).value();
  std::unique_ptr<authority::LeafArchive> archive =
      authority::open_leaf_archive(calls, directory.path() + "/batches").value();
  std::unique_ptr<authority::Records> records =
      authority::open_sqlite_records(":memory:", archive.get()).value();
  std::unique_ptr<DirectAuthority> authority;
  FleetChip chip{1, crypto::ed25519_public(parties->keys("maker").sign), clock};
};

TEST_F(DirectAuthorityTest, EnrolsAChipAndIssuesABatchWithOneWitnessSilent) {
  parties->witness("north").silent = true;
  const authority::Acceptance accepted = authority->submit(enrolment()).value();
  ASSERT_TRUE(accepted.publication);
  EXPECT_TRUE(
      chip.client().enrol(authority->order(accepted.hash).value(), parties->encoded_charter()));
  const authority::BatchDraft draft =
      authority->draft_batch(R"({"validity_s":86400,"allowance_teraops":1000})").value();
  EXPECT_EQ(draft.content.leaves, 1U);
  EXPECT_TRUE(authority->submit_batch(draft).value().publication);
  EXPECT_EQ(authority->order(Digest{}).error().error.code, errc::authority_not_found);
}

TEST_F(DirectAuthorityTest, PublishesOnlyOnceAQuorumOfWitnessesResponds) {
  parties->witness("north").silent = parties->witness("east").silent = true;
  const order::OrderFile file = enrolment();
  const Digest hash = order::parse_order(file.payload).value().hash;
  (void)authority->submit(file);
  EXPECT_FALSE(records->order(hash).value().value().publication);
  parties->witness("east").silent = false;
  EXPECT_TRUE(authority->orders().publish_pending().value().unpublished.empty());
  EXPECT_TRUE(records->order(hash).value().value().publication);
}

void write_slot(MemorySlots& storage, unsigned index, std::string_view text) {
  EXPECT_TRUE(storage.begin(index) && storage.append(bytes_of(text)) && storage.finish(Digest{}));
}

TEST(MemorySlots, AViewSurvivesTheNextWriteToTheSameSlot) {
  MemorySlots storage;
  write_slot(storage, 0, "first");
  const ByteView view = storage.appended();
  write_slot(storage, 0, "other");
  EXPECT_EQ(text_of(view), "first");
}

TEST(MemorySlots, RestoresTheCounterOnlyOnRequest) {
  MemorySlots storage;
  write_slot(storage, 1, "old");
  const StorageCopy copy = storage.content();
  write_slot(storage, 1, "new");
  ASSERT_TRUE(storage.advance_counter());
  storage.replace(copy, false);
  EXPECT_TRUE(text_of(storage.load(1).value()).ends_with("old"));
  EXPECT_EQ(storage.counter().value(), 1U);
  storage.replace(copy, true);
  EXPECT_EQ(storage.counter().value(), 0U);
}

}  // namespace

}  // namespace daymark::sim
