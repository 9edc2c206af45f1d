// Prometheus text and JSON give the same account as a table of the same samples.
#include <algorithm>
#include <random>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <rapidcheck/gtest.h>

#include "daymark/usage/account/account.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_prometheus_internal.h"

namespace daymark::usage {
namespace {

constexpr std::int64_t start = 1'767'607'200;

/// A minute of two chips, a value for each metric, chip and second.
template <class Take>
void record(const Take& take) {
  for (int at = 0; at <= 60; ++at) {
    for (int gpu = 0; gpu < 2; ++gpu) {
      take("DCGM_FI_DEV_POWER_USAGE", gpu, at, 400 + gpu);
      take("DCGM_FI_PROF_PIPE_TENSOR_ACTIVE", gpu, at, 0.5);
      take("DCGM_FI_DEV_SM_CLOCK", gpu, at, 1500);
    }
  }
}

std::string scrapes() {
  std::string out = "# TYPE DCGM_FI_DEV_POWER_USAGE gauge\n";
  record([&](const char* metric, int gpu, int at, double value) {
    out += fmt::format("{}{{gpu=\"{}\",modelName=\"NVIDIA H100 80GB HBM3\"}} {} {}\n", metric, gpu,
                       value, (start + at) * 1000);
  });
  return out;
}

std::string answer() {
  std::map<std::pair<std::string, int>, nlohmann::json> series;
  record([&](const char* metric, int gpu, int at, double value) {
    nlohmann::json& one = series[{metric, gpu}];
    one["metric"] = {
        {"__name__", metric}, {"gpu", std::to_string(gpu)}, {"modelName", "NVIDIA H100 80GB HBM3"}};
    one["values"].push_back({static_cast<double>(start + at), fmt::format("{}", value)});
  });
  nlohmann::json out{{"status", "success"}};
  out["data"]["resultType"] = "matrix";
  for (const auto& [key, one] : series)
    out["data"]["result"].push_back(one);
  return out.dump();
}

std::string csv() {
  std::string out = "t_s,gpu,power_w,tensor_active,sm_clock_mhz\n";
  for (int at = 0; at <= 60; ++at)
    out += fmt::format("{0},0,400,0.5,1500\n{0},1,401,0.5,1500\n", at);
  return out;
}

Result<Account> account_of_text(const std::string& text, const AccountOptions& options) {
  std::istringstream input(text);
  return account_stream(input, options);
}

AccountOptions known_chip() {
  AccountOptions out;
  out.peak_tera_ops = 1000;
  out.peak_clock_mhz = 2000;
  return out;
}

Errc refusal_of(const std::string& text) {
  const auto account = account_of_text(text, known_chip());
  return account ? Errc{} : account.error().code;
}

TEST(Prometheus, TextAndAnswerGiveTheAccountOfATable) {
  const auto wanted = account_of_text(csv(), known_chip());
  ASSERT_TRUE(wanted);
  for (const std::string& text : {scrapes(), answer(), "\n" + answer()}) {
    const auto account = account_of_text(text, known_chip());
    ASSERT_TRUE(account) << text.substr(0, 300);
    EXPECT_EQ(account->total, wanted->total) << text.substr(0, 300);
    EXPECT_EQ(account->chips.size(), 2U);
    EXPECT_EQ(account->chips[1].samples, 61U);
    EXPECT_EQ(account->notes.missing, 0U);
  }
}

TEST(Prometheus, TheModelsPeakCounts) {
  AccountOptions options = known_chip();
  options.peak_of = [](const std::string& model) -> std::optional<ChipPeak> {
    if (model != "NVIDIA H100 80GB HBM3") return std::nullopt;
    return ChipPeak{500, 1500};
  };
  for (const std::string& text : {scrapes(), answer()}) {
    const auto account = account_of_text(text, options);
    ASSERT_TRUE(account);
    EXPECT_EQ(account->chips[0].model, "NVIDIA H100 80GB HBM3");
    EXPECT_EQ(account->chips[0].peak.tera_ops, 500);
    EXPECT_NEAR(static_cast<double>(account->chips[0].use.ops_high.value), 60 * 500 * 0.5 * 1.1, 2);
  }
  const auto stranger = account_of_text(csv(), options);
  EXPECT_EQ(stranger->chips[0].peak.tera_ops, 1000);
}

/// One series with a value every four seconds, for 40 seconds. `shift` delays its times.
std::string text_series(std::string_view series, std::string_view value, int shift_ms = 0) {
  std::string out;
  for (int at = 0; at <= 40; at += 4)
    out += fmt::format("{} {} {}\n", series, value, (start + at) * 1000 + shift_ms);
  return out;
}

/// The same series as an element of a response, with its values before its labels.
std::string json_series(std::string_view labels, std::string_view value) {
  std::string points;
  for (int at = 0; at <= 40; at += 4)
    points += fmt::format(R"({}[{},"{}"])", at == 0 ? "" : ",", start + at, value);
  return fmt::format(R"({{"values":[{}],"metric":{{{}}}}})", points, labels);
}

std::string json_power(int gpu) {
  return json_series(fmt::format(R"("gpu":"{}","__name__":"DCGM_FI_DEV_POWER_USAGE")", gpu), "250");
}

std::string response_with(const std::string& series, std::string_view more = "") {
  return fmt::format(R"({{"data":{{"result":[{}]}},"status":"success"{}}})", series, more);
}

Account checked_account(const std::string& text, const AccountOptions& options = known_chip()) {
  const auto account = account_of_text(text, options);
  EXPECT_TRUE(account) << text;
  if (!account) return {};
  EXPECT_EQ(account->input.rows_used + account->input.rows_skipped(), account->input.rows_read);
  return *account;
}

TEST(Prometheus, ReadsOpenMetricsInSeriesOrder) {
  std::string text = "# TYPE DCGM_FI_DEV_TOTAL_ENERGY_CONSUMPTION counter\n";
  for (const int gpu : {5, 2}) {
    for (int at = 0; at <= 40; at += 4) {
      text += fmt::format(
          "DCGM_FI_DEV_TOTAL_ENERGY_CONSUMPTION_total{{gpu=\"{}\"}} {} {}.25 # {{a=\"{}\"}} 1 2\n",
          gpu, at * 310'000, start + at, at);
    }
  }
  const Account account = checked_account(text + "# EOF\n");
  ASSERT_EQ(account.chips.size(), 2U);
  EXPECT_EQ(account.chips[0].gpu, 2U);
  EXPECT_EQ(account.total.joules.value, 2U * 40 * 310);
  EXPECT_EQ(account.input.rows_used, 22U);
  EXPECT_FALSE(account.input.may_be_incomplete());
}

TEST(Prometheus, ReadsTheExportersOfAscendAndAmd) {
  const auto npu = [](const char* name, const char* value) {
    return json_series(
        fmt::format(R"("__name__":"{}","id":"3","vdie_id":"7A-01","model_name":"910B2")", name),
        value);
  };
  for (const std::string& text :
       {response_with(npu("npu_chip_info_power", "290") + "," +
                      npu("npu_chip_info_utilization", "80")),
        text_series(R"(npu_chip_info_power{id="3",vdie_id=""})", "290") +
            text_series(R"(npu_chip_info_utilization{id="3",vdie_id=""})", "80"),
        text_series(R"(amd_gpu_package_power{gpu_id="3",gpu_partition_id="0"})", "290") +
            text_series(R"(amd_gpu_package_power{gpu_id="4",gpu_partition_id="1"})", "0") +
            text_series(R"(amd_gpu_gfx_activity{gpu_id="3",gpu_partition_id="0"})", "80")}) {
    const Account account = checked_account(text);
    ASSERT_EQ(account.chips.size(), 1U);
    EXPECT_EQ(account.chips[0].busy, seconds(40));
    EXPECT_EQ(account.total.joules.value, 40U * 290);
  }
}

TEST(Prometheus, TheNewNamesOfDcgmHaveOtherUnits) {
  const auto series = [](std::string_view name, std::string_view value) {
    return text_series(fmt::format("DCGM_FI_{}{{gpu=\"0\"}}", name), value);
  };
  // The utilisation is in per cent in DCGM 4.6, and a fraction in later versions.
  for (const char* utilisation : {"75", "0.75"}) {
    std::istringstream input(
        series("DEV_BOARD_POWER_WATTS", "512.5") + series("DEV_GPU_UTIL_RATIO", utilisation) +
        series("DEV_MEMORY_UTIL_RATIO", "0.25") + series("PROF_TENSOR_UTIL_RATIO", "0.3") +
        series("DEV_SM_CLOCK_HERTZ", "1.5e9") + series("DEV_GPU_ENERGY_JOULES_TOTAL", "9000") +
        series("PROF_GR_ENGINE_UTIL_RATIO", "0.6") +
        text_series("DCGM_FI_DEV_GPU_ENERGY_JOULES_TOTAL{gpu=\"0\"}", "9100", 200));
    const Sample sample = TelemetryReader::open(input).value().next().value().value();
    EXPECT_EQ(sample.watts, 512.5);
    EXPECT_EQ(sample.busy, 0.75);
    EXPECT_EQ(sample.memory_busy, 0.25);
    EXPECT_EQ(sample.tensor_active, 0.3);
    EXPECT_EQ(sample.clock_mhz, 1500);
    EXPECT_EQ(sample.energy_joules, 9000);
  }
}

TEST(Prometheus, TheNewHostLabelOfDcgmSeparatesHosts) {
  const Account account = checked_account(
      text_series(R"(DCGM_FI_DEV_BOARD_POWER_WATTS{gpu="0",hostname="east"})", "200") +
      text_series(R"(DCGM_FI_DEV_BOARD_POWER_WATTS{gpu="0",hostname="west"})", "200"));
  ASSERT_EQ(account.chips.size(), 2U);
  EXPECT_TRUE(account.chips[0].name.contains("east"));
  EXPECT_EQ(account.total.joules.value, 2U * 40 * 200);
}

TEST(Prometheus, AGpuInSeveralSeriesCountsOnce) {
  const auto power = [](std::string_view labels, int shift_ms) {
    return text_series(fmt::format("DCGM_FI_DEV_POWER_USAGE{{gpu=\"0\",{}}}", labels), "200",
                       shift_ms);
  };
  const Account account = checked_account(
      power(R"(UUID="GPU-x",Hostname="east",pod="a",GPU_I_ID="1")", 0) +
      power(R"(UUID="GPU-x",Hostname="east",pod="b",GPU_I_ID="2")", 0) +
      power(R"(Hostname="west",replica="1")", 0) + power(R"(Hostname="west",replica="2")", 1000));
  ASSERT_EQ(account.chips.size(), 2U);
  EXPECT_EQ(account.chips[0].use.joules.value, 40U * 200);
  EXPECT_EQ(account.chips[1].use.joules.value, 41U * 200);
  EXPECT_FALSE(account.input.may_be_incomplete());
  EXPECT_TRUE(to_text(account, "f").contains("west GPU 0"));
}

TEST(Prometheus, ConflictingValuesWithoutAUuidGiveAWarning) {
  const Account account =
      checked_account(text_series(R"(DCGM_FI_DEV_POWER_USAGE{gpu="0",rack="1"})", "100") +
                      text_series(R"(DCGM_FI_DEV_POWER_USAGE{gpu="0",rack="2"})", "300"));
  EXPECT_TRUE(to_text(account, "f").contains("totals may be incomplete"));
}

TEST(Prometheus, SeriesWithOtherTimesAreAligned) {
  const Account account =
      checked_account(text_series(R"(DCGM_FI_DEV_POWER_USAGE{gpu="0"})", "200") +
                      text_series(R"(DCGM_FI_DEV_SM_CLOCK{gpu="0"})", "900", 500) +
                      text_series(R"(DCGM_FI_DEV_GPU_UTIL{gpu="0"})", "0", 1000));
  EXPECT_EQ(account.total.joules.value, 41U * 200);
  EXPECT_EQ(account.total.ops_high.value, 0U);
}

TEST(Prometheus, DamagedLinesAreSkippedAndNamed) {
  const std::string series = R"(DCGM_FI_DEV_POWER_USAGE{gpu="0"})";
  const Account account = checked_account("$ cat saved.prom\n" + text_series(series, "200") +
                                          "curl: (28) timeout\n" + std::string(70'000, 'x') + "\n" +
                                          series + " 200 176\n" + series + " 200 17676072500");
  EXPECT_EQ(account.total.chip_millis.value, 40'000U);
  EXPECT_EQ(account.input.rows_skipped(SkipReason::title), 1U);
  EXPECT_EQ(account.input.rows_skipped(SkipReason::damaged), 4U);
  EXPECT_TRUE(to_json(account, "f").contains("line 13: curl: (28)"));
}

TEST(Prometheus, ReadsSeveralResponses) {
  const std::string first = response_with(json_power(0));
  const std::string second = response_with(json_power(1));
  const std::string in_array = "[" + first + ",\n" + second + "]";
  const std::string in_fence = "```json\n" + first + "\r\n" + second + "\n```\n";
  for (const std::string& text : {first + second, in_array, in_fence}) {
    const Account account = checked_account(text);
    EXPECT_EQ(account.total.joules.value, 2U * 40 * 250);
    EXPECT_FALSE(account.input.may_be_incomplete());
  }
}

TEST(Prometheus, AnIncompleteResponseGivesAWarning) {
  const std::string good = response_with(json_power(0));
  const std::string both = response_with(json_power(0) + "," + json_power(1));
  for (const std::string& text :
       {response_with(json_power(0), R"(,"warnings":["store is down"])"),
        good + R"({"status":"error","error":"timed out"})", good + "\n<html>502</html>",
        both.substr(0, good.size() + 30), good + response_with(json_series(R"("gpu":"1")", "9")),
        good + response_with(json_series(R"("gpu":"1","__name__":"npu_chip_info_power")", "x"))}) {
    const Account account = checked_account(text);
    EXPECT_EQ(account.total.joules.value, 40U * 250) << text;
    EXPECT_TRUE(account.input.may_be_incomplete()) << text;
  }
}

TEST(Prometheus, ARefusalNamesItsCause) {
  EXPECT_EQ(refusal_of("DCGM_FI_DEV_POWER_USAGE{gpu=\"0\"} 400\n"), errc::exporter_times);
  EXPECT_EQ(refusal_of("# HELP go_info x\ngo_info{} 1\n"), errc::prometheus_no_metrics);
  EXPECT_EQ(refusal_of(response_with("")), errc::prometheus_no_metrics);
  EXPECT_EQ(refusal_of(response_with(json_series(R"("gpu":"0")", "1"))), errc::prometheus_unnamed);
  EXPECT_EQ(refusal_of(response_with(json_series(R"("__name__":"npu_chip_info_power")", "1"))),
            errc::prometheus_no_gpu);
  EXPECT_EQ(refusal_of(R"({"status":"error","error":"too many points"})"), errc::prometheus_failed);
  for (const char* text :
       {"{}", "{", "{\"data\":{}}", "{\"data\":{\"result\":{}}}",
        R"({"data":{"result":[{"metric":{"__name__":"DCGM_FI_DEV_POWER_USAGE","gpu":"0"}}]}})",
        R"({"data":{"result":[{"metric":{"__name__":"DCGM_FI_DEV_POWER_USAGE","gpu":"0"},
            "values":[[-1,"2"]]}]}})"}) {
    EXPECT_EQ(refusal_of(text), errc::exporter_answer) << text;
  }
}

TEST(Prometheus, AnUnknownModelHasNoLowerBound) {
  AccountOptions options = known_chip();
  options.peak_of = [](const std::string& model) {
    return model == "Known" ? ChipPeak{300, 0} : ChipPeak{2000, 0, true};
  };
  const Account account = checked_account(
      text_series(R"(DCGM_FI_PROF_PIPE_TENSOR_ACTIVE{gpu="0",modelName="Known"})", "0.5") +
          text_series(R"(DCGM_FI_PROF_PIPE_TENSOR_ACTIVE{gpu="1",modelName="Tesla P4"})", "0.5"),
      options);
  ASSERT_EQ(account.chips.size(), 2U);
  EXPECT_EQ(account.chips[0].use.ops_low.value, 3000U);
  EXPECT_EQ(account.chips[1].use.ops_low.value, 0U);
  EXPECT_EQ(account.chips[1].use.ops_high.value, 40'000U);
  EXPECT_TRUE(to_text(account, "f").contains("no peak performance for Tesla P4"));
}

TEST(Prometheus, AGpuWithOneSampleIsNamed) {
  const Account account =
      checked_account(text_series(R"(DCGM_FI_DEV_POWER_USAGE{gpu="0"})", "200") +
                      fmt::format("DCGM_FI_DEV_POWER_USAGE{{gpu=\"6\"}} 1 {}\n", start));
  EXPECT_TRUE(to_json(account, "f").contains("only one sample: 1. The first is GPU 6"));
}

RC_GTEST_PROP(Prometheus, EveryRowIsCountedAndTheirOrderChangesNothing, (unsigned seed)) {
  const bool is_json = *rc::gen::arbitrary<bool>();
  std::vector<std::string> rows;
  const auto add = [&](const char* name, int gpu, int at, const std::string& value) {
    constexpr auto json = R"({{"metric":{{"__name__":"{}","gpu":"{}"}},"values":[[{},"{}"]]}})";
    rows.push_back(is_json ? fmt::format(json, name, gpu, start + at, value)
                           : fmt::format("{}{{gpu=\"{}\"}} {} {}", name, gpu, value, start + at));
  };
  add("DCGM_FI_DEV_POWER_USAGE", 0, 0, "100");
  add("DCGM_FI_DEV_POWER_USAGE", 0, 5, "100");
  for (int left = *rc::gen::inRange(0, 40); left > 0; --left) {
    add(*rc::gen::element<const char*>("DCGM_FI_DEV_POWER_USAGE", "DCGM_FI_DEV_GPU_UTIL", "up"),
        *rc::gen::inRange(0, 3), *rc::gen::inRange(0, 20),
        *rc::gen::element<std::string>("0", "33.3333333333", "97", "NaN", "junk"));
  }
  const auto account_of_rows = [&] {
    const std::string text = fmt::to_string(fmt::join(rows, is_json ? ",\n" : "\n"));
    return account_of_text(is_json ? response_with(text) : "# TYPE up gauge\n" + text + "\n",
                           known_chip())
        .value();
  };
  const Account first = account_of_rows();
  std::ranges::shuffle(rows, std::mt19937(seed));
  const Account second = account_of_rows();
  RC_ASSERT(first.input.rows_read == rows.size() + (is_json ? 0 : 1));
  RC_ASSERT(first.input.rows_used + first.input.rows_skipped() == first.input.rows_read);
  RC_ASSERT(first.input.rows_used == second.input.rows_used);
  RC_ASSERT(first.total == second.total);
}

RC_GTEST_PROP(PackedSeries, LosesNothing, (const std::vector<std::pair<unsigned, double>>& all)) {
  internal::PackedSeries series;
  for (const auto& [millis, value] : all)
    series.add({millis, value});
  std::vector<std::pair<unsigned, double>> unpacked;
  for (const internal::SeriesPoint& point : series.unpack())
    unpacked.emplace_back(static_cast<unsigned>(point.millis), point.value);
  RC_ASSERT(unpacked == all);
}

}  // namespace
}  // namespace daymark::usage
