#include "daymark/usage/refused_attempt.h"

#include <gtest/gtest.h>

#include "daymark/base/time.h"
#include "daymark/usage/statement.h"

namespace daymark::usage {
namespace {

RefusedAttempt some_attempt() {
  RefusedAttempt out;
  out.device = "195:0";
  out.times = 3;
  out.when = from_rfc3339("2026-12-24T10:03:00Z").value();
  out.process = 4242;
  out.program = "my trainer\n";
  out.group = "/user.slice/a b";
  out.user = "ada";
  return out;
}

ledger::UsageRecord record_of(const JobId& job) {
  ledger::UsageRecord out;
  out.start = from_rfc3339("2026-12-24T10:04:00Z").value();
  out.end = out.start + refusal_span;
  out.job = job;
  return out;
}

ChipRecords chip_that_counted(std::vector<ledger::UsageRecord> records) {
  ledger::SumTree tree(ledger::Peak{{1000}});
  for (const ledger::UsageRecord& record : records)
    EXPECT_TRUE(tree.append(record));
  return {"gpu0", std::move(records), tree.head()};
}

TEST(RefusedAttempt, IsReadBackFromItsLabel) {
  const JobLabel label = refusal_label(some_attempt(), {7});
  EXPECT_EQ(label.name,
            "refused:195:0 3 times at 2026-12-24T10:03:00Z by 4242 my_trainer_ in /user.slice/a b");
  const auto back = refusal_of(label);
  ASSERT_TRUE(back);
  EXPECT_EQ(back->device, "195:0");
  EXPECT_EQ(back->times, 3U);
  EXPECT_EQ(back->when, some_attempt().when);
  EXPECT_EQ(back->process, 4242U);
  EXPECT_EQ(back->program, "my_trainer_");
  EXPECT_EQ(back->group, "/user.slice/a b");
  EXPECT_EQ(back->user, "ada");
}

TEST(RefusedAttempt, ThoseOfManyNameNobody) {
  RefusedAttempt many;
  many.device = "195:0";
  many.times = 984;
  many.program = "others";
  const JobLabel label = refusal_label(many, {7});
  const std::vector chips{chip_that_counted({record_of(job_id(label))})};
  const Statement told = state_usage(chips, {}, {{job_id(label), label}}).value();
  EXPECT_TRUE(to_text(told).ends_with("gpu0: others, device 195:0, 984 times\n")) << to_text(told);
}

TEST(RefusedAttempt, LabelsOfJobsAndHalvesOfOneAreNone) {
  const std::string whole = refusal_label(some_attempt(), {}).name;
  EXPECT_FALSE(refusal_of({{}, "slurm:7", "", "", ""}));
  for (const std::size_t size : {8U, 14U, 30U, 45U})
    EXPECT_FALSE(refusal_of({{}, whole.substr(0, size), "", "", ""})) << size;
}

TEST(RefusedAttempt, StandsApartFromWhatChipsWereUsedFor) {
  const JobLabel label = refusal_label(some_attempt(), {7});
  ledger::UsageRecord work = record_of(JobId{ByteArray<16>{1}});
  work.start = work.end;
  work.end = work.start + minutes(1);
  work.use = {{10}, {20}, {36'000}, {60'000}};
  const std::vector chips{chip_that_counted({record_of(job_id(label)), work})};
  const StatementOptions by_job{.month = {}, .by_user = true};
  const Statement named = state_usage(chips, by_job, {{job_id(label), label}}).value();
  ASSERT_EQ(named.lines.size(), 1U);
  EXPECT_EQ(named.lines[0].records, 1U);
  ASSERT_EQ(named.refusals.size(), 1U);
  EXPECT_TRUE(named.is_proven());
  EXPECT_TRUE(
      to_text(named).contains("my_trainer_ run by ada (process 4242), device 195:0, 3 times"));
  EXPECT_TRUE(to_json(named).contains("\"process\": 4242"));

  // A stranger without labels learns that it was one, and no name.
  const Statement strange = state_usage(chips, by_job).value();
  EXPECT_EQ(strange.lines.size(), 1U);
  EXPECT_TRUE(to_text(strange).contains("gpu0: no details are available"));
  EXPECT_TRUE(state_usage(chips, {.month = "2026-11"}, {}).value().refusals.empty());
}

TEST(RefusedAttempt, AShortRecordOfWorkIsNone) {
  ledger::UsageRecord record = record_of(JobId{ByteArray<16>{1}});
  EXPECT_TRUE(is_refusal(record));
  record.use.chip_millis.value = 1;
  EXPECT_FALSE(is_refusal(record));
  EXPECT_FALSE(is_refusal(record_of({})));
}

}  // namespace
}  // namespace daymark::usage
