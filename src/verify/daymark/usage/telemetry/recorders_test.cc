// One minute of two chips as each recorder writes it: the same account.
#include <functional>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/usage/account/account.h"
#include "daymark/usage/errors.h"

namespace daymark::usage {
namespace {

/// A line for chip `gpu` at second `at`.
using LineWriter = std::function<std::string(int at, int gpu)>;

std::string recording(const std::string& header, const LineWriter& line) {
  std::string out = header + "\n";
  for (int at = 0; at <= 60; ++at) {
    for (int gpu = 0; gpu < 2; ++gpu)
      out += line(at, gpu) + "\n";
  }
  return out;
}

Result<Account> account_text(const std::string& text, double clock = 0) {
  std::istringstream input(text);
  return account_stream(input, {.peak_tera_ops = 1000, .peak_clock_mhz = clock, .clock = {}});
}

std::string own() {
  return recording("t_s,gpu,power_w,gpu_util_pct",
                   [](int at, int gpu) { return fmt::format("{},{},{},97", at, gpu, 400 + gpu); });
}

TEST(Recorders, GiveTheSameAccountInEveryForm) {
  const auto wanted = account_text(own());
  ASSERT_TRUE(wanted);
  EXPECT_EQ(wanted->total.joules.value, 60U * 801);
  const auto smi = [](const std::string& date) {
    return recording("timestamp, index, name, power.draw [W], utilization.gpu [%], pstate",
                     [&](int at, int gpu) {
                       return fmt::format("{} 10:0{}:{:02}.123, {}, NVIDIA H100, {}.00 W, 97 %, P0",
                                          date, at / 60, at % 60, gpu, 400 + gpu);
                     });
  };
  const std::string by_uuid =
      recording("timestamp;uuid;power.draw [mW];utilization.gpu [%]", [](int at, int gpu) {
        return fmt::format("{};GPU-{}1c2d;{},0;97", 1'767'607'200'000 + at * 1000, gpu,
                           400'000 + gpu * 1000);
      });
  const std::string dcgmi = recording(
      "#Entity   POWER   GPUTL\nID        W",
      [](int /*at*/, int gpu) { return fmt::format("GPU {}     {}.000  97", gpu, 400 + gpu); });
  for (const std::string& text :
       {smi("2026/01/05"), smi("2026-01-05"), smi("05.01.2026"),
        "Run 7, Monday\n\n" + smi("2026/01/05"),
        smi("2026/01/05") + smi("2026/01/05").substr(0, 68), by_uuid, dcgmi}) {
    const auto account = account_text(text);
    ASSERT_TRUE(account) << text.substr(0, 200) << static_cast<unsigned>(account.error().code);
    EXPECT_EQ(account->total.joules.value, wanted->total.joules.value) << text.substr(0, 90);
    EXPECT_EQ(account->total.chip_millis.value, wanted->total.chip_millis.value);
    EXPECT_EQ(account->total.ops_high.value, wanted->total.ops_high.value);
  }
}

TEST(Recorders, ADayThatCouldBeAMonthIsRefused) {
  const auto account = account_text(
      "timestamp,index,power.draw [W]\n05/01/2026 10:00:00,0,400 W\n"
      "07/01/2026 10:00:00,0,400 W\n07/01/2026 10:00:01,0,400 W\n");
  ASSERT_FALSE(account);
  EXPECT_EQ(account.error().code, errc::telemetry_value);
  EXPECT_EQ(account.error().field, field::telemetry_time);
}

TEST(Recorders, ATimeThatNoClockShowsIsRefused) {
  for (const char* time :
       {"2026/01/05 24:00:00", "2026/01/05 10:60:00", "2026/01/05 16600000:00:00",
        "2026/01/05 10:00:61", "2026/02/30 10:00:00"}) {
    const auto account =
        account_text("timestamp,index,power.draw [W]\n" + std::string(time) + ",0,400 W\n");
    ASSERT_FALSE(account) << time;
    EXPECT_EQ(account.error().field, field::telemetry_time) << time;
  }
}

std::string counted(double each_second) {
  return recording("t_s,gpu,power_w,gpu_util_pct,energy_j", [&](int at, int gpu) {
    return fmt::format("{},{},400,97,{}", at, gpu, 5e6 + at * each_second);
  });
}

TEST(Recorders, ACounterInMillijoulesIsConvertedAndTold) {
  const auto account = account_text(counted(400'000));
  ASSERT_TRUE(account);
  EXPECT_NEAR(account->chips[0].counter_joules.value(), 24'000, 1);
  EXPECT_TRUE(account->chips[0].counter_in_millijoules);
  EXPECT_TRUE(to_text(*account, "x").contains("millijoules"));
  EXPECT_FALSE(account_text(counted(400))->chips[0].counter_in_millijoules);
}

TEST(Recorders, CounterAndPowerThatDisagreeAreNamed) {
  EXPECT_TRUE(to_text(*account_text(counted(300)), "x").contains("One of them is wrong"));
  EXPECT_FALSE(to_text(*account_text(counted(402)), "x").contains("One of them is wrong"));
}

TEST(Recorders, PowerOfWorkWithoutWorkIsAGapAndNeverIdle) {
  const auto account = account_text(recording("t_s,gpu,power_w,gpu_util_pct", [](int at, int gpu) {
    return fmt::format("{},{},{},0", at, gpu, gpu == 0 ? 400 : 70);
  }));
  ASSERT_TRUE(account);
  EXPECT_EQ(account->chips[0].unknown, seconds(60));
  EXPECT_EQ(account->chips[0].basis, Basis::utilisation) << "it was recorded, if wrongly";
  EXPECT_TRUE(to_text(*account, "x").contains("no usable data for 60.0 s"));
  ASSERT_EQ(account->chips[0].unknown_spans.size(), 1U);
  EXPECT_EQ(account->chips[0].unknown_spans[0].end, seconds(60));
  EXPECT_GT(account->chips[0].use.ops_high.value, 0U);
  EXPECT_EQ(account->chips[1].unknown, Millis{});
  EXPECT_EQ(account->chips[1].use.ops_high.value, 0U);
}

TEST(Recorders, ARhythmSlowerThanTheGapIsNamed) {
  const std::string slow = "t_s,gpu,power_w,gpu_util_pct\n0,0,400,97\n15,0,400,97\n30,0,400,97\n";
  EXPECT_TRUE(to_text(*account_text(slow), "x").contains("samples are 15 s apart"));
  EXPECT_FALSE(to_text(*account_text(own()), "x").contains("s apart"));
}

TEST(Recorders, TheClockNarrowsTheBounds) {
  const std::string text =
      recording("t_s,gpu,power_w,tensor_active,sm_clock_mhz",
                [](int at, int gpu) { return fmt::format("{},{},600,0.5,1500", at, gpu); });
  const auto account = account_text(text, 2000);
  ASSERT_TRUE(account);
  const double truth = 2 * 60 * 1000 * 0.5 * 0.75;
  EXPECT_NEAR(static_cast<double>(account->total.ops_low.value), truth * 0.9, 2);
  EXPECT_NEAR(static_cast<double>(account->total.ops_high.value), truth * 1.1, 2);
  const auto json = nlohmann::json::parse(to_json(*account, "x"));
  EXPECT_NEAR(json["total"]["flop"].get<double>(), truth * 1e12, 1e13);
  for (const char* member :
       {"chip_seconds", "joules", "joules_integrated", "flop", "flop_low", "flop_high", "gaps"}) {
    EXPECT_TRUE(json["total"].contains(member)) << member;
    EXPECT_TRUE(json["chips"][0].contains(member)) << member;
  }
}

}  // namespace
}  // namespace daymark::usage
