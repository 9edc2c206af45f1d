// The sender against the authority's own intake and records.
#include "daymark/node/summary_sender.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/authority/metering/summaries.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/tlog/log_testing.h"
#include "daymark/usage/record_file.h"

namespace daymark::node {
namespace {

class SummarySenderTest : public ::testing::Test {
 protected:
  SummarySenderTest() {
    device.enrol();
    replace_authority();
    restart();
  }

  void replace_authority() {
    records =
        authority::open_sqlite_records(fmt::format("{}/{}.db", directory.path(), ++authorities))
            .value();
  }

  void restart() {
    counted_until = {};
    sender.emplace(
        SummarySources{summaries, record_file, directory.path() + "/labels"}, device.client(),
        [this](const ChipId& /*chip*/, ByteView upload) { return post(upload); }, world.random());
  }

  /// Like the mailbox, it has a verdict only when it is asked again.
  std::optional<authority::sync::Verdict> post(ByteView upload) {
    if (!is_reachable || queued.insert(crypto::sha256(upload)).second) return std::nullopt;
    ++uploads;
    const auto taken = authority::metering::SummaryIntake(*records, now)
                           .take({device.chip.id, device.chip.key, 0, {}, {}}, upload);
    if (!taken) return authority::sync::Verdict{taken.error().error.code};
    for (const authority::Document& document : taken->documents)
      EXPECT_TRUE(records->put_document(document));
    return authority::sync::Verdict{{}, taken->lacks_previous ? errc::authority_not_found : Errc{}};
  }

  /// Writes records of five minutes, and then runs rounds until all is sent.
  void work(Millis span, const JobId& job = {}) {
    usage::RecordFile file = usage::RecordFile::open(record_file).value();
    for (const UnixMillis end = now + span; now < end;) {
      ledger::UsageRecord record;
      record.job = job;
      record.start = now;
      record.end = counted_until = now = now + minutes(5);
      record.use.chip_millis = {300'000};
      ByteArray<ledger::record_size_max> space{};
      EXPECT_TRUE(file.append(ledger::encode(record, space).value()));
    }
    for (int round = 0; round < 8; ++round) {
      problems +=
          sender->step({device.chip.id, now, counted_until, has_left, false, &*sealer}) ? 0 : 1;
    }
  }

  [[nodiscard]] billing::Coverage stored() const {
    const billing::Member member{device.chip.key, {}, {}, start, {}};
    const auto days = authority::metering::stored_days(
        *records, authority::DocumentKind::usage_head, member, {start, now});
    return coverage_of(member, days.value().heads, {{"UTC", {{start, {}}, {now, {}}}}, now});
  }

  order::testing::World world;
  governor::testing::Device device{world};
  tlog::testing::TemporaryFolder directory;
  std::string summaries = directory.path() + "/summaries";
  std::string record_file = directory.path() + "/records";
  std::unique_ptr<authority::Records> records;
  std::optional<crypto::SeriesSealer> sealer{std::in_place, crypto::ExchangePublicKey{{9}},
                                             world.random()};
  std::optional<SummarySender> sender;
  std::set<Digest> queued;
  UnixMillis start = order::testing::world_start;
  UnixMillis now = start;
  UnixMillis counted_until;
  int authorities = 0;
  int uploads = 0;
  int problems = 0;
  bool is_reachable = true;
  bool has_left = false;
};

TEST_F(SummarySenderTest, SendsTheFirstRecordAndThenEveryFullHour) {
  work(minutes(5));
  EXPECT_EQ(stored().unmetered, Millis{});
  work(minutes(50));
  EXPECT_EQ(stored().unmetered, minutes(50));
  work(minutes(10));
  EXPECT_EQ(stored().unmetered, minutes(5));
  EXPECT_EQ(uploads, 2);
  now = now + minutes(1);
  has_left = true;
  work({});
  EXPECT_EQ(stored(), (billing::Coverage{1, 0, minutes(66), minutes(1), {}}));
  restart();
  now = now + days(2);
  work({});
  EXPECT_EQ(stored().unfinished, 1U) << "a GPU that has left reports no further days";
  EXPECT_EQ(problems, 0);
}

TEST_F(SummarySenderTest, CatchesUpAfterAnOutageWithARestart) {
  work(hours(1));
  is_reachable = false;
  work(days(2));
  restart();
  is_reachable = true;
  work(hours(1));
  EXPECT_EQ(stored(), (billing::Coverage{1, 0, hours(50), {}, {}}));
}

TEST_F(SummarySenderTest, SendsNothingAgainWhileItCannotWrite) {
  work(hours(1));
  const std::string obstacle = summaries + "/2026-03-02";
  ASSERT_TRUE(std::filesystem::create_directory(obstacle));
  work(days(1));
  uploads = 0;
  work(hours(1));
  EXPECT_EQ(uploads, 0);
  EXPECT_GT(problems, 0);
  std::filesystem::remove(obstacle);
  work(hours(1));
  EXPECT_EQ(stored(), (billing::Coverage{1, 0, hours(27), {}, {}}));
}

TEST_F(SummarySenderTest, GivesARestoredAuthorityAndANewKeyAllDaysAgain) {
  work(days(2));
  replace_authority();
  work(hours(1));
  EXPECT_EQ(stored(), (billing::Coverage{1, 0, hours(49), {}, {}}));
  uploads = 0;
  restart();
  work({});
  EXPECT_EQ(uploads, 1) << "only the latest day";
  sealer.emplace(crypto::ExchangePublicKey{{5}}, world.random());
  work({});
  EXPECT_EQ(uploads, 4);
  EXPECT_EQ(problems, 0);
}

TEST_F(SummarySenderTest, TimeThatWasSentCannotBeGivenToAnotherJob) {
  work(hours(2), JobId{{1}});
  std::filesystem::remove_all(summaries);
  std::filesystem::remove(record_file);
  restart();
  now = start;
  work(hours(3), JobId{{2}});
  EXPECT_EQ(problems, 1);
  EXPECT_EQ(stored().unmetered, hours(1));
  work(hours(11));
  EXPECT_EQ(stored().unmetered, hours(10)) << "the next day is taken again";
}

}  // namespace
}  // namespace daymark::node
