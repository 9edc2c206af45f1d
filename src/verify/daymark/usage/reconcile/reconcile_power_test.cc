#include "daymark/usage/reconcile/reconcile_power.h"

#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/tlog/log_testing.h"
#include "daymark/usage/accounting_errors.h"

namespace daymark::usage {
namespace {

const UnixMillis began = from_rfc3339("2026-12-24T00:00:00Z").value();

/// Eight GPUs for `count` minutes of records at `watts` each.
std::vector<ChipRecords> eight_gpus(std::int64_t count, std::uint64_t watts) {
  ChipRecords one;
  for (std::int64_t i = 0; i < count; ++i) {
    ledger::UsageRecord record;
    // As a service that was started in the middle of a minute.
    record.start = began + minutes(i) + seconds(20);
    record.end = record.start + minutes(1);
    record.use = {{}, {}, {watts * 60}, {60'000}};
    one.records.push_back(record);
  }
  return std::vector<ChipRecords>(8, one);
}

/// Every half minute.
std::vector<PowerSample> machine_at(double watts, std::int64_t from = 0, std::int64_t to = 60) {
  std::vector<PowerSample> out;
  for (std::int64_t i = from * 2; i < to * 2; ++i)
    out.push_back({began + seconds(i * 30), watts});
  return out;
}

TEST(ReconcilePower, MachinesOfEightGpusFit) {
  // Node and GPU power of H100 machines in training, and of one with idle GPUs.
  for (const auto& [node, gpu] :
       {std::pair{5375.0, 418U}, std::pair{6002.0, 482U}, std::pair{2550.0, 110U}}) {
    const Comparisons out = compare_power(eight_gpus(60, gpu), machine_at(node)).value();
    EXPECT_TRUE(all_agree(out)) << node << to_text(out);
    EXPECT_NEAR(out[0].counted, 8.0 * gpu, 1);
  }
}

TEST(ReconcilePower, WorkThatIsNotCountedIsFound) {
  std::vector<PowerSample> samples = machine_at(2550);
  for (PowerSample& sample : samples) {
    const bool is_busy = sample.time >= began + minutes(20) && sample.time < began + minutes(35);
    if (is_busy) sample.watts = 6000;
  }
  const Comparisons out = compare_power(eight_gpus(60, 110), samples).value();
  ASSERT_EQ(out.size(), 2U);
  EXPECT_EQ(out[1].subject, "2026-12-24T00:20:00Z to 2026-12-24T00:35:00Z");
  EXPECT_TRUE(out[1].cause.contains("not metered here"));
}

TEST(ReconcilePower, GpusCannotDrawMoreThanTheirMachine) {
  const Comparisons out = compare_power(eight_gpus(60, 418), machine_at(2600)).value();
  EXPECT_FALSE(all_agree(out));
  EXPECT_TRUE(out[0].cause.contains("one of several power supplies"));
}

TEST(ReconcilePower, TimesThatDoNotMeetAreToldApart) {
  EXPECT_EQ(compare_power(eight_gpus(60, 418), machine_at(5375, 100, 160)).error().code,
            errc::power_apart);
  EXPECT_EQ(compare_power({}, machine_at(5375)).error().code, errc::power_apart);
}

/// A log with a sample at each of these minutes.
PowerLog log_at(std::initializer_list<std::int64_t> times, double watts) {
  PowerLog out;
  for (const std::int64_t time : times)
    out.samples.push_back({began + minutes(time), watts});
  return out;
}

TEST(ReconcilePower, SaysHowMuchTheLogCovers) {
  const auto note = [](PowerLog log, const std::string& month = "") {
    EXPECT_TRUE(all_agree(compare_power_log(eight_gpus(60, 418), log, month).value()));
    return log.input.notes.at(0);
  };
  const InputNote brief = note(log_at({5, 6, 7, 8, 9, 10}, 5375));
  EXPECT_TRUE(!brief.is_warning && brief.text[0].contains("6 of the 60 recorded minutes (10 %)"));
  PowerLog sparse = log_at({0, 10, 20, 40, 50}, 5375);
  EXPECT_FALSE(note(sparse).is_warning);
  EXPECT_FALSE(note(sparse, "2026-12").is_warning);
  EXPECT_TRUE(note(sparse, "2026-11").is_warning);
  sparse.input.skip(SkipReason::unused, {4}, "N/A");
  EXPECT_TRUE(note(sparse).is_warning);
}

TEST(ReconcilePower, AGapInTheLogIsNoDifference) {
  PowerLog log = log_at({2, 3, 50, 51}, 2600);
  const Comparisons out = compare_power_log(eight_gpus(60, 418), log, "").value();
  ASSERT_EQ(out.size(), 1U);
  EXPECT_FALSE(out[0].differs());
  EXPECT_TRUE(log.input.may_be_incomplete());
  PowerLog longer{machine_at(2600, 5, 20), {}};
  EXPECT_TRUE(compare_power_log(eight_gpus(60, 418), longer, "").value().at(0).differs());
}

class PowerLogTest : public ::testing::Test {
 protected:
  [[nodiscard]] Outcome<std::vector<PowerSample>> read(const std::string& text,
                                                       std::optional<UnixMillis> start = {}) const {
    const std::string path = folder.path() + "/power.csv";
    EXPECT_TRUE(write_text(path, text));
    return read_power_log(path, start);
  }

  tlog::testing::TemporaryFolder folder;
};

TEST_F(PowerLogTest, ReadsWhatPeopleWrite) {
  for (const char* text : {
           "1766534400,2550\n1766534430,2560\n",
           "time,node,power_w\n2025-12-24T00:00:00Z,a,2550\n2025-12-24T00:00:30Z,a,2560 W\n",
           "BMC of node 7\n\n# time | sys_power_w\n1766534400 | 2550\n1766534430 | 2560\n",
           "1766534400;2550,0\n1766534430;2560,0\n",
           "sep=;\nW;Date\n2550;24.12.2025 00:00\n;24.12.2025 00:00:10\n2560;24.12.2025 00:00:30\n",
       }) {
    const auto out = read(text);
    ASSERT_TRUE(out) << text;
    ASSERT_EQ(out->size(), 2U) << text;
    EXPECT_EQ((*out)[1].time, from_rfc3339("2025-12-24T00:00:30Z").value()) << text;
    EXPECT_EQ((*out)[1].watts, 2560) << text;
  }
}

TEST_F(PowerLogTest, SecondsFromTheStartNeedTheStart) {
  const char* text = "t_s,phase,sys_power_w\n0,init,2550\n2,init,2551\n";
  EXPECT_EQ(read(text).error().error.code, errc::power_value);
  EXPECT_EQ(read(text, began)->back().time, began + seconds(2));
}

TEST_F(PowerLogTest, NamesWhatItCannotRead) {
  for (const char* text : {"", "time,temperature\n1766534400,30\n", "node,power\na,30\n"})
    EXPECT_EQ(read(text).error().error.code, errc::power_header) << text;
  for (const char* text : {"time,power\nyesterday,30\n", "time,power\n1766534400,many\n"}) {
    EXPECT_EQ(read(text).error().error.code, errc::power_value) << text;
    EXPECT_TRUE(read(text).error().detail.starts_with("line 2, \"")) << text;
  }
  EXPECT_EQ(read("time,power\n1766534400,\"2,550.5 kg\"\n").error().detail,
            "line 2, \"1766534400\", \"2,550.5 kg\"");
  EXPECT_EQ(read("time,power\n1766534400,\n").error().error.code, errc::power_empty);
  EXPECT_EQ(read("time,temperature\n1766534400,30\n").error().detail,
            R"(line 1 has the columns "time", "temperature")");
}

TEST_F(PowerLogTest, SamplesAloneAreRefusedIfARowIsDamaged) {
  const std::string text = "time,power\n1766534400,700\n1766534460,7#0\n";
  EXPECT_EQ(read(text).error().error.code, errc::power_value);
  EXPECT_EQ(parse_power_log(text, {}).error().offset, 3U);
}

TEST_F(PowerLogTest, ASpreadsheetsDaysAreNotSeconds) {
  EXPECT_TRUE(read("time,power\n46380.5,700\n46380.5007,700\n", began)
                  .error()
                  .detail.contains("day numbers"));
  EXPECT_TRUE(read("time,power\n46380.5,700\n46381.5,700\n", began));
}

Result<PowerLog> one_sample(std::string_view names, std::string_view values,
                            const PowerLogOptions& options = {}) {
  return parse_power_text(fmt::format("time;{}\n1766534400;{}\n", names, values), options);
}

TEST(PowerLogs, FindTheMachinesPowerAndItsUnit) {
  const std::vector<std::pair<const char*, const char*>> cases{
      {"Power [kW]", "2,75"},
      {"power_kw", "2.75"},
      {"PowerKW", "2.75"},
      {"power", "2.75 KW"},
      {"power (mW)", "2750000"},
      {"Watts", "2,750"},
      {"功率上限;整机功率（千瓦）", "9;2.75"},
      {"Power Limit;Peak Power;MinConsumedWatts;PowerConsumedWatts", "9000;4000;300;2750"},
      {"Average Power;Power State;Real-time Power", "2000;On;2750"},
      {"PSU1 Power;PSU2 Power;CPU_Power;Total_Power", "1300;1400;300;2750"},
      {"PS1 Input (W);PS1 Output (W);PS2 Input (W);PS2 Output (W)", "1350;1200;1400;1250"},
      {"PS1_PIN;PS1_POUT;PS2_PIN;PS2_POUT", "1350;1200;1400;1250"},
      {"Power (BTU/hr);Power (W)", "9383;2750"},
      {"Energy (kWh);Load (W)", "77;2750"}};
  for (const auto& [names, values] : cases) {
    const Result<PowerLog> log = one_sample(names, values);
    ASSERT_TRUE(log) << names;
    EXPECT_EQ(log->samples.at(0).watts, 2750) << names;
  }
  EXPECT_EQ(one_sample("Power Cap;Power Draw", "9000;2750")->input.columns.back().name,
            "Power Draw");
}

TEST(PowerLogs, StopWhereAnOptionMustDecide) {
  EXPECT_EQ(one_sample("Power A;Power B", "900;800").error().code, errc::power_column);
  EXPECT_EQ(one_sample("Power Cap", "900").error().code, errc::power_column);
  EXPECT_EQ(
      one_sample("Power A;Power B", "900;800", {.columns = {"power a", "3"}})->samples.at(0).watts,
      1700);
  EXPECT_EQ(one_sample("power", "2.75").error().code, errc::power_unit);
  EXPECT_EQ(one_sample("power", "2.75", {.unit_watts = 1000})->samples.at(0).watts, 2750);
  EXPECT_EQ(one_sample("host;power", "a;900\n1766534400;b;800").error().code, errc::power_series);
  EXPECT_EQ(parse_power_text("1766534400,9000,2750\n", {}).error().code, errc::power_column);
}

TEST(PowerLogs, ConvertHeatButNotEnergy) {
  EXPECT_NEAR(one_sample("Power (BTU/h)", "6824")->samples.at(0).watts, 2000, 1);
  EXPECT_NEAR(one_sample("Power", "6,824 BTU/hr")->samples.at(0).watts, 2000, 1);
  EXPECT_EQ(one_sample("Power (kWh)", "512").error().code, errc::power_energy);
  EXPECT_EQ(one_sample("Meter (Wh)", "512", {.columns = {"2"}}).error().code, errc::power_energy);
}

TEST(PowerLogs, TakeTheRowAboveTheValuesAsTheHeader) {
  const auto log = parse_power_text("Salle 2, baie 4\nHeure;Puissance (kW)\n1766534400;1,5\n", {});
  EXPECT_EQ(log.value().samples.at(0).watts, 1500);
  EXPECT_EQ(log->input.rows_skipped(), 2U);
  const auto chosen = parse_power_text("Heure;Charge\n1766534400;900\n", {.columns = {"Charge"}});
  EXPECT_EQ(chosen.value().samples.at(0).watts, 900);
}

TEST(PowerLogs, JoinTheDateAndTheTime) {
  const auto log = parse_power_text("Date,Time,Watts\n2026-12-24,00:01:00,900\n", {});
  EXPECT_EQ(log.value().samples.at(0).time, began + minutes(1));
}

RC_GTEST_PROP(PowerLogProperty, CountsEveryRow, (bool is_power_first)) {
  const auto row = [&](std::string_view time, std::string_view watts) {
    return fmt::format("{},{}\n", is_power_first ? watts : time, is_power_first ? time : watts);
  };
  const auto values = *rc::gen::container<std::vector<std::string>>(
      rc::gen::element<std::string>("700", "0.7 kW", "N/A", "timeout", "Watts"));
  std::string text = row("time", "Watts") + row("1766534400", "700");
  for (const std::string& value : values)
    text += row(value == "Watts" ? "time" : "1766534460", value);
  const PowerLog log = parse_power_text(text, {}).value();
  RC_ASSERT(log.input.rows_read == values.size() + 2);
  RC_ASSERT(log.input.rows_used + log.input.rows_skipped() == log.input.rows_read);
  const bool is_mostly_empty = std::ranges::count(values, "N/A") > std::ssize(log.samples);
  RC_ASSERT(log.input.may_be_incomplete() ==
            (is_mostly_empty || std::ranges::count(values, "timeout") > 0));
  for (const PowerSample& sample : log.samples)
    RC_ASSERT(sample.watts == 700);
}

}  // namespace
}  // namespace daymark::usage
