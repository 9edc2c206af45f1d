// Tests the recording loop with a mock source and a manual clock.
#include "daymark/audit/egress/recording.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/manual_clock.h"
#include "daymark/egress/errors.h"

namespace daymark::egress {
namespace {

constexpr UnixMillis start{1'796'083'200'000};

/// Reports 100 bytes in every sample.
class SteadySource final : public Source {
 public:
  SteadySource(CountingMethod way, int* looks) : way_(way), looks_(looks) {}

  [[nodiscard]] CountingMethod way() const override { return way_; }

  [[nodiscard]] std::vector<Errc> unseen() const override { return {errc::egress_unseen_root}; }

  [[nodiscard]] Outcome<Sample> look() override {
    ++*looks_;
    if (*looks_ == 30) return refuse(errc::egress_tables, "test");
    Sample out;
    out.flows.push_back({{"p", "", "/", {{192, 0, 2, 1}, false}, 443, 6, false}, {100, 1}, {}, {}});
    out.is_removed = *looks_ == 20;
    return out;
  }

 private:
  CountingMethod way_;
  int* looks_;
};

class RecordingTest : public ::testing::Test {
 protected:
  RecordingTest() {
    how.open = [this]() -> Outcome<std::unique_ptr<Source>> {
      ++opened;
      return std::make_unique<SteadySource>(way, &looks);
    };
    how.save = [this](const Record& record) -> Outcome<void> {
      saved.push_back(record);
      return {};
    };
    how.sleep = [this](Millis span) {
      clock.advance(span);
      return clock.now() == stop_at;
    };
  }

  static Record plan(Millis span) {
    Record out;
    out.asked = span;
    return out;
  }

  Outcome<void> run(Record before) {
    Recorder recorder(std::move(before));
    return run_recording(how, recorder, clock);
  }

  ManualClock clock{start};
  Recording how;
  CountingMethod way = CountingMethod::programs;
  UnixMillis stop_at;
  int looks = 0;
  int opened = 0;
  std::vector<Record> saved;
};

TEST_F(RecordingTest, EndsWhenItsTimeIsOver) {
  how.save_every = seconds(4);
  ASSERT_TRUE(run(plan(seconds(10))));
  // It is saved at the start, after 4 and 8 seconds, and at the end.
  ASSERT_EQ(saved.size(), 4U);
  EXPECT_EQ(saved[1].periods.back().ending, errc::egress_untold);
  EXPECT_EQ(saved[1].flows[0].sum.bytes, 400U);
  EXPECT_EQ(saved.back().flows[0].sum.bytes, 1000U);
  EXPECT_TRUE(egress::gaps_of(saved.back()).empty());
}

TEST_F(RecordingTest, StoppingEarlyLeavesAGap) {
  stop_at = start + seconds(3);
  ASSERT_TRUE(run(plan(hours(24))));
  const auto gaps = egress::gaps_of(saved.back());
  ASSERT_EQ(gaps.size(), 1U);
  EXPECT_EQ(gaps[0].from, stop_at);
  EXPECT_EQ(gaps[0].reason, errc::egress_stopped);
}

TEST_F(RecordingTest, ResumesAfterACrashWithAGap) {
  stop_at = start + seconds(5);
  how.save_every = seconds(2);
  ASSERT_TRUE(run(plan(seconds(18))));
  const Record crashed = saved[2];  // The record saved after four seconds.
  clock.set(start + seconds(10));
  ASSERT_TRUE(run(crashed));
  const Record& last = saved.back();
  EXPECT_EQ(last.flows[0].sum.bytes, 400U + 800U);
  ASSERT_EQ(last.periods.size(), 2U);
  const auto gaps = egress::gaps_of(last);
  ASSERT_EQ(gaps.size(), 1U);
  EXPECT_EQ(gaps[0].from, start + seconds(4));
  EXPECT_EQ(gaps[0].until, start + seconds(10));
  EXPECT_EQ(gaps[0].reason, errc::egress_untold);
}

TEST_F(RecordingTest, DetachedCountersAreReattached) {
  ASSERT_TRUE(run(plan(seconds(25))));
  EXPECT_EQ(opened, 2);
  ASSERT_EQ(saved.back().periods.size(), 2U);
  const auto gaps = egress::gaps_of(saved.back());
  ASSERT_EQ(gaps.size(), 1U);
  EXPECT_EQ(gaps[0].from, start + seconds(19));
  EXPECT_EQ(gaps[0].reason, errc::egress_removed);
}

TEST_F(RecordingTest, RecordIsSavedIfTheSourceFails) {
  const Outcome<void> done = run(plan(seconds(60)));
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().error.code, errc::egress_tables);
  EXPECT_EQ(saved.back().flows[0].sum.bytes, 2900U);
  EXPECT_EQ(saved.back().periods.back().ending, errc::egress_untold);
}

TEST_F(RecordingTest, PollingMissesWhatHappenedWhileItSlept) {
  how.look_every = seconds(11);
  ASSERT_TRUE(run(plan(seconds(30))));
  EXPECT_TRUE(egress::gaps_of(saved.back()).empty());  // The kernel kept counting.
  looks = 0;
  way = CountingMethod::tables;
  clock.set(start);
  ASSERT_TRUE(run(plan(seconds(30))));
  ASSERT_EQ(egress::gaps_of(saved.back()).size(), 3U);
  EXPECT_EQ(egress::gaps_of(saved.back())[0].reason, errc::egress_asleep);
}

TEST_F(RecordingTest, AClockThatGoesBackMakesNoOverlap) {
  Recorder recorder(plan(hours(1)));
  const SteadySource source(way, &looks);
  recorder.begin(source, start);
  recorder.take({}, {}, start + minutes(10));
  recorder.begin(source, start + minutes(5));
  recorder.take({}, {{"eth0", 5}}, start + minutes(6));
  const Record record = recorder.record();
  EXPECT_EQ(record.periods[1].from, start + minutes(10));
  EXPECT_EQ(record.periods[1].until, start + minutes(10));
  EXPECT_EQ(record.unseen.size(), 1U);
}

}  // namespace
}  // namespace daymark::egress
