#include <random>

#include <gtest/gtest.h>

#include "daymark/crypto/random.h"
#include "daymark/usage/billing/billing_testing.h"

namespace daymark::billing {
namespace {

using order::testing::verdict;
using testing::first_midnight;
using testing::Recording;

void add_held(const Hour& hour, std::span<const Label> labels, std::map<std::string, Millis>& out) {
  for (const Share& share : hour.shares) {
    Millis& sum = out[share.job == 0 ? "" : labels[share.job - 1].account];
    sum = sum + share.use.held;
  }
}

/// The time that each account holds in the summaries, which must be valid.
std::map<std::string, Millis> held_in(const std::map<Day, Summary>& days) {
  std::map<std::string, Millis> out;
  for (const auto& [day, summary] : days) {
    const Result<Summary> read = parse_summary(print_summary(summary));
    EXPECT_EQ(verdict(read), "ok");
    EXPECT_TRUE(read == summary);
    for (const Hour& hour : summary.hours)
      add_held(hour, summary.labels, out);
  }
  return out;
}

TEST(SummaryBuilder, KeepsOneShareForEachJobAndHour) {
  Recording gpu;
  gpu.run(first_midnight + seconds(20), hours(2), {"biology", "climate", ""});
  const std::vector<Summary> days = extend_summaries({}, gpu.input());
  ASSERT_EQ(days.size(), 1U);
  const std::vector<Share>& shares = days[0].hours[1].shares;
  ASSERT_EQ(shares.size(), 3U);
  EXPECT_EQ(shares[1].time, range_of_hour(day_of(first_midnight), 1));
  EXPECT_LE(std::abs((shares[1].use.held - minutes(20)).value), 2);
  EXPECT_NEAR(static_cast<double>(shares[1].use.joules), 600 * 20 * 60, 2);
  EXPECT_NEAR(shares[1].use.activity.mean(), 0.5, 1e-4);
  EXPECT_EQ(days[0].labels[shares[1].job - 1].account, "climate");
  EXPECT_EQ(days[0].head.metered.size(), 1U);
}

TEST(SummaryBuilder, LinksDaysAcrossAnOutage) {
  Recording gpu;
  gpu.run(first_midnight + hours(1), minutes(20), {"biology"});
  gpu.run(first_midnight + days(3) + hours(1), minutes(20), {"biology"});
  const std::vector<Summary> days = extend_summaries({}, gpu.input());
  ASSERT_EQ(days.size(), 2U);
  EXPECT_EQ(days[1].head.previous_until, first_midnight + minutes(80));
  EXPECT_EQ(days[1].head.previous, head_hash(print_head(days[0].head)));
  EXPECT_TRUE(extend_summaries(days[1], gpu.input()).empty());
}

TEST(SummaryBuilder, WaitsForTheRestOfASharedMinuteAndForTheFullHour) {
  Recording gpu;
  gpu.run(first_midnight, minutes(62), {"biology", "climate"});
  gpu.records.pop_back();
  SummaryInput input = gpu.input();
  EXPECT_EQ(extend_summaries({}, input).at(0).head.until, first_midnight + minutes(61));
  input.whole_hours = true;
  EXPECT_EQ(extend_summaries({}, input).at(0).head.until, first_midnight + hours(1));
  input.closed_until = first_midnight + hours(3);
  EXPECT_EQ(extend_summaries({}, input).at(0).head.until, first_midnight + hours(3));
}

TEST(SummaryBuilder, ARefusedAttemptLeavesNoGapAndNoJob) {
  Recording gpu;
  gpu.run(first_midnight, minutes(3), {"biology"});
  ledger::UsageRecord mark;
  mark.job = JobId{{9}};
  mark.start = gpu.records[1].start;
  mark.end = gpu.records[1].start = mark.start + Millis{1};
  gpu.records.insert(gpu.records.begin() + 1, mark);
  const Summary day = extend_summaries({}, gpu.input()).at(0);
  ASSERT_EQ(day.hours[0].shares.size(), 1U);
  EXPECT_EQ(day.hours[0].shares[0].use.held, minutes(3));
}

TEST(SummaryBuilder, ADayWithTooManyJobsStillFitsIntoAnUpload) {
  Recording gpu;
  for (std::int64_t minute = 0; minute < 900; ++minute) {
    const std::string name = std::string(100, 'x') + std::to_string(minute);
    gpu.run(first_midnight + minutes(minute), minutes(1), {name + "a", name + "b"});
  }
  const Summary day = extend_summaries({}, gpu.input()).at(0);
  EXPECT_EQ(day.head.until, first_midnight + minutes(900));
  EXPECT_LT(day.head.metered.at(0).end, day.head.until);
  crypto::SeededRandom random(1);
  EXPECT_TRUE(parse_upload(testing::upload_of(day, gpu.chip, {{9}}, random)));
}

Recording random_recording(std::minstd_rand& draw) {
  const auto below = [&](std::int64_t end) { return static_cast<std::int64_t>(draw()) % end; };
  const std::vector<std::string> names{"", "a", "b", "c"};
  Recording out;
  for (UnixMillis at = first_midnight - hours(3) + Millis{below(60'000)};
       at < first_midnight + hours(3);) {
    const Millis length = minutes(1 + below(50));
    const auto first = names.begin() + below(4);
    out.run(at, length, {first, first + 1 + below(names.end() - first)});
    at = at + length + Millis{below(4) == 0 ? below(900'000) : 0};
  }
  return out;
}

/// Each version of a day must extend the one before.
std::map<Day, Summary> summarised_in_pieces(const Recording& gpu, std::minstd_rand& draw) {
  crypto::SeededRandom random(1);
  std::map<Day, Summary> days;
  for (std::size_t count = 0; count < gpu.records.size();) {
    count = std::min<std::size_t>(count + (draw() % 90U), gpu.records.size());
    SummaryInput input = gpu.input();
    input.records = input.records.first(count);
    input.whole_hours = count < gpu.records.size() && draw() % 2U == 0;
    for (const Summary& next : extend_summaries(
             days.empty() ? std::nullopt : std::optional(days.rbegin()->second), input)) {
      const auto before = testing::upload_of(days.try_emplace(next.head.day, next).first->second,
                                             gpu.chip, {{9}}, random);
      const auto after = testing::upload_of(days[next.head.day] = next, gpu.chip, {{9}}, random);
      EXPECT_TRUE(extends(parse_upload(after).value(), parse_upload(before).value()));
    }
  }
  return days;
}

TEST(SummaryBuilder, RandomJobsInRandomPiecesAddUp) {
  for (unsigned seed = 1; seed <= 4; ++seed) {
    SCOPED_TRACE(seed);
    std::minstd_rand draw(seed);
    Recording gpu = random_recording(draw);
    std::map<std::string, Millis> held = held_in(summarised_in_pieces(gpu, draw));
    std::map<std::string, std::int64_t> truth;
    for (const ledger::UsageRecord& record : gpu.records) {
      truth[record.job == JobId{} ? "" : gpu.labels[record.job].account] +=
          (record.end - record.start).value;
    }
    for (const auto& [account, millis] : truth)
      EXPECT_LE(std::abs(held[account].value - millis), 20) << account;
  }
}

TEST(SummaryUpload, MustBeSignedByItsGpuAndFillItsTimeExactly) {
  Recording gpu;
  gpu.run(first_midnight, minutes(10), {"biology", "climate"});
  crypto::SeededRandom random(1);
  const Summary honest = extend_summaries({}, gpu.input()).at(0);
  const auto check = [&](Summary day, const order::testing::Chip& signer) {
    day.head.hours =
        hours_hash(day.hours, std::array{label_hash(day.labels[0]), label_hash(day.labels[1])});
    const std::vector<Byte> upload = testing::upload_of(day, signer, {{9}}, random);
    return verdict(verify_upload(parse_upload(upload).value(), gpu.chip.key));
  };
  EXPECT_EQ(check(honest, gpu.chip), "ok");
  EXPECT_EQ(check(honest, order::testing::World::chip(2)), "cose_signature");
  Summary twice = honest;
  twice.hours[0].shares[1].use.held = minutes(10);
  EXPECT_EQ(check(twice, gpu.chip), "ledger_chip_time");
  twice.hours[0].shares[0].use.held = minutes(10);
  twice.hours[0].shares[1] = {{first_midnight, first_midnight + minutes(5)}, 2, {minutes(5)}};
  EXPECT_EQ(check(twice, gpu.chip), "usage_proof_order");
}

}  // namespace
}  // namespace daymark::billing
