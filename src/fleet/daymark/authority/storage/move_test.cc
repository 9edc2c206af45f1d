#include "daymark/authority/storage/move.h"

#include <filesystem>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/postgres/session_testing.h"
#include "daymark/authority/services_testing.h"
#include "daymark/authority/storage/backup.h"
#include "daymark/authority/storage/move_internal.h"
#include "daymark/base/file.h"

namespace daymark::authority {
namespace {

using testing::Served;
using testing::verdict;

class MoveTest : public testing::ServicesTest {
 protected:
  /// Two chips with licences, an order that waits for witnesses, and requests that wait for a
  /// batch.
  void SetUp() override {
    const std::unique_ptr<Served> at = serve(home, "").value();
    grant(*at);
    enrol(*at, 1);
    office.down = office.everybody();
    ASSERT_EQ(submit_policy(*at).status, 503U);
    office.down.clear();
    enrol(*at, 2);
    ASSERT_EQ(renew(*at, {1, 1}), 200U);
    license(*at);
    ASSERT_EQ(renew(*at, {1, 2}), 200U);
    ASSERT_EQ(renew(*at, {2, 9}), 200U);
    const ChipId chip = order::testing::World::chip(1).id;
    for (const Byte subject : {Byte{2}, Byte{1}}) {
      ASSERT_TRUE(at->authority().records().put_document(
          {DocumentKind::receipt, chip, {subject}, {subject}, {}}));
    }
    before = all_shown(*at);
  }

  std::string all_shown(const Served& at) {
    const std::string chip = to_hex(order::testing::World::chip(1).id.view());
    std::string out;
    for (const std::string& path : std::vector<std::string>{
             "/orders", "/chips", "/chips/" + chip, "/chips/" + chip + "/receipts",
             "/leaves/" + chip, "/feed?chip=" + chip, "/checkpoint", "/tile/entries/000.p/4",
             "/tile/0/000.p/1"}) {
      const net::HttpResponse answer = get(at, path);
      EXPECT_EQ(answer.status, 200U) << path;
      out += answer.body;
    }
    return out;
  }

  /// It shows what it showed, and goes on from there.
  void expect_whole(const Served& at) {
    EXPECT_EQ(all_shown(at), before);
    EXPECT_EQ(renew(at, {1, 1}), 409U);
    EXPECT_EQ(at.authority().publish_pending()->published, 1U);
    license(at);
    EXPECT_TRUE(is_answered(at, {1, 2}));
    EXPECT_TRUE(is_answered(at, {2, 9}));
  }

  std::string_view move(const std::string& from, const std::string& to) {
    return verdict(move_fleet(from, to, ticks, random));
  }

  SystemClock ticks;
  testing::QuickFolder folder;
  std::string home = folder.path() + "/home";
  std::string other = folder.path() + "/other";
  store::PostgresUrl url = testing::fresh_database();
  std::string database = url.secret_text();
  std::string before;
};

TEST_F(MoveTest, AFolderArrivesWholeInADatabase) {
  const Outcome<MoveReport> report = move_fleet(home, database, ticks, random);
  ASSERT_EQ(verdict(report), "ok");
  EXPECT_EQ(report->chips, 2U);
  EXPECT_EQ(report->orders, 4U);
  expect_whole(*serve("", database).value());
}

TEST_F(MoveTest, ItComesBackWholeIntoTheFolderThatItLeft) {
  ASSERT_EQ(move(home, database), "ok");
  ASSERT_EQ(move(database, home), "ok");
  EXPECT_EQ(verdict(check_folder(home, office.world.charter())), "ok");
  expect_whole(*serve(home, "").value());
  EXPECT_EQ(verdict(serve("", database)), "authority_moved");
}

TEST_F(MoveTest, ItPassesThroughAnyStores) {
  const std::string second = testing::fresh_database().secret_text();
  std::string from = home;
  for (const std::string& to : {other, database, second, database})
    ASSERT_EQ(move(std::exchange(from, to), to), "ok");
  expect_whole(*serve(home, database).value());
}

TEST_F(MoveTest, AFoldedLogArrivesWithAllItsTiles) {
  std::optional log =
      tlog::LogStore::open_on(std::make_unique<tlog::FolderDisk>(home + "/log"), signer, 1).value();
  const auto grow = [&](std::size_t entries) {
    ASSERT_TRUE(log->append(std::vector<ByteView>(entries, bytes_of("entry"))));
    ASSERT_TRUE(log->publish(log->sign_checkpoint().value()));
  };
  grow(256);
  grow(3);
  log = tlog::LogStore::open_on(std::make_unique<tlog::FolderDisk>(home + "/log"), signer).value();
  grow(300);
  const std::vector<std::string> names{
      "checkpoint",     "tile/0/000",       "tile/entries/000", "tile/entries/001.p/4",
      "tile/0/001.p/7", "tile/entries/001", "tile/1/000.p/2",   "tile/entries/002.p/51"};
  ASSERT_TRUE(write_text(home + "/log/tile/entries/002.p/51", "torn by a crash"));
  ASSERT_EQ(move(home, database), "ok");
  log = tlog::LogStore::open(home + "/log.away", signer).value();
  const auto expect_tiles = [&](const Served& at) {
    for (const std::string& name : names)
      EXPECT_EQ(get(at, "/" + name).body, text_of(log->resource(name).value())) << name;
  };
  expect_tiles(*serve("", database).value());
  ASSERT_EQ(move(database, other), "ok");
  expect_tiles(*serve(other, "").value());
}

TEST_F(MoveTest, NothingIsDoneInAFolderThatWasLeft) {
  ASSERT_EQ(move(home, database), "ok");
  EXPECT_EQ(verdict(serve(home, "")), "authority_moved");
  EXPECT_EQ(verdict(serve(home, testing::fresh_database().secret_text())), "authority_moved");
  EXPECT_EQ(verdict(GrantFolder(home).grant({})), "authority_moved");
  EXPECT_EQ(verdict(back_up(home, other)), "authority_moved");
  EXPECT_EQ(move(home, other), "authority_moved");
  // As a release does that knows no moves.
  std::filesystem::remove(home + "/move");
  EXPECT_EQ(verdict(serve(home, "")), "log_missing");
}

TEST_F(MoveTest, AFleetIsNeverOverwritten) {
  grant(*serve("", database).value());
  EXPECT_EQ(move(home, database), "authority_store_taken");
  EXPECT_EQ(move(database, home), "authority_store_taken");
  EXPECT_EQ(move(home, home), "authority_store_taken");
  EXPECT_EQ(verdict(serve(home, database)), "authority_store_taken");
  expect_whole(*serve(home, "").value());
}

TEST_F(MoveTest, WhatIsNoStoreIsRefused) {
  EXPECT_EQ(move(other, database), "authority_store_vacant");
  EXPECT_FALSE(std::filesystem::exists(other));
  EXPECT_EQ(move(database, other), "authority_store_vacant");
  EXPECT_EQ(move(home, "mysql://db/fleet"), "store_url");
  EXPECT_EQ(move(home, ""), "store_url");
}

TEST_F(MoveTest, WhatElseLiesInTheDestinationStays) {
  ASSERT_TRUE(make_folder(other + "/batches"));
  ASSERT_TRUE(write_text(other + "/batches/notes.txt", "mine"));
  ASSERT_EQ(move(home, other), "ok");
  EXPECT_EQ(read_text(other + "/batches/notes.txt"), "mine");
}

TEST_F(MoveTest, WhatIsWrittenBetweenTheTwoPassesArrives) {
  const std::unique_ptr<MoveEnd> from = folder_end(home);
  {
    const std::unique_ptr<MoveEnd> to = postgres_end(url).value();
    ASSERT_TRUE(from->open() && to->exclude_writers());
    StoreCopy copy(*from, *to);
    ASSERT_EQ(verdict(copy.copy_settled()), "ok");
    const std::unique_ptr<Served> at = serve(home, "").value();
    expect_whole(*at);
    before = all_shown(*at);
    ASSERT_EQ(verdict(copy.copy_rest()), "ok");
    ASSERT_TRUE(to->set_state({Residence::home}));
  }
  EXPECT_EQ(all_shown(*serve("", database).value()), before);
}

TEST_F(MoveTest, AMoveThatEndedEarlyLeavesTheFleetWhereItWas) {
  {
    const std::unique_ptr<MoveEnd> from = folder_end(home);
    const std::unique_ptr<MoveEnd> to = postgres_end(url).value();
    ASSERT_TRUE(from->open() && to->exclude_writers() && to->set_state({Residence::arriving, "1"}));
    ASSERT_TRUE(StoreCopy(*from, *to).copy_settled());
  }
  EXPECT_EQ(verdict(serve("", database)), "authority_moving");
  EXPECT_EQ(all_shown(*serve(home, database).value()), before);
  ASSERT_EQ(move(home, database), "ok");
  expect_whole(*serve("", database).value());
}

TEST_F(MoveTest, AFolderThatWasHalfFilledKeepsNobodyFromTheDatabase) {
  ASSERT_EQ(move(home, database), "ok");
  ASSERT_TRUE(write_folder_state(home, {Residence::arriving, "1"}));
  EXPECT_EQ(verdict(serve(home, "")), "authority_moving");
  EXPECT_EQ(all_shown(*serve(home, database).value()), before);
  ASSERT_EQ(move(database, home), "ok");
  expect_whole(*serve(home, database).value());
}

TEST_F(MoveTest, AMoveThatEndedInItsLastMomentIsFinished) {
  ASSERT_EQ(move(home, database), "ok");
  ASSERT_TRUE(postgres::Session::open(url).value()->database().query(
      "UPDATE store SET state = 'arriving'"));
  EXPECT_EQ(verdict(serve(home, database)), "authority_moving");
  ASSERT_EQ(move(home, database), "ok");
  const std::unique_ptr<Served> at = serve("", database).value();
  expect_whole(*at);
  EXPECT_EQ(move(home, database), "ok") << "once more changes nothing";
  EXPECT_TRUE(is_answered(*at, {1, 2}));
}

TEST_F(MoveTest, DamagedLeavesEndTheMoveBeforeTheFleetHasLeft) {
  for (const auto& entry : std::filesystem::recursive_directory_iterator(home + "/batches")) {
    if (entry.path().filename() == "leaves") std::filesystem::resize_file(entry.path(), 3);
  }
  EXPECT_EQ(move(home, database), "authority_leaves_damaged");
  EXPECT_EQ(verdict(serve(home, "")), "ok");
}

}  // namespace
}  // namespace daymark::authority
