#include <gtest/gtest.h>

#include "daymark/base/input/cell_cases_testing.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/reconcile/reconcile_power.h"
#include "daymark/usage/telemetry/telemetry_testing.h"

namespace daymark::usage {
namespace {

/// Checks both readers on three rows of 1,250 W a second apart, which `extra` follows.
void expect_cells(std::string_view time, std::string_view watts, const std::string& extra = "") {
  const ZoneOffset zone = [](UnixMillis) { return hours(8); };
  const std::string row = fmt::format("{};{};0\n", time, watts);
  const std::string text = in_rounds("time;power.draw [W];index\n", row, 3) + extra;
  const ReadRecording recording = read_recording(text, {.time_zone = zone});
  ASSERT_EQ(recording.samples.size(), 1U) << text << recording.totals;
  EXPECT_EQ(recording.damaged(), 0U) << text;
  const std::vector<Sample>& samples = recording.samples.at(0);
  EXPECT_EQ(std::ranges::count(samples, 1250.0, &Sample::watts), 3) << text;
  EXPECT_EQ(std::ranges::count_if(samples, [](const Sample& one) { return one.watts.has_value(); }),
            3)
      << text;
  EXPECT_EQ(samples.at(2).at - samples.at(0).at, seconds(2)) << text;

  const Result<PowerLog> log = parse_power_text(text, {.time_zone = zone});
  ASSERT_TRUE(log) << text;
  ASSERT_EQ(log->samples.size(), 3U) << text;
  EXPECT_EQ(log->input.rows_skipped(SkipReason::damaged), 0U) << text;
  EXPECT_EQ(log->samples[2].time.value, (cell_cases::first_second + 2) * 1000) << text;
  EXPECT_EQ(log->samples[2].watts, 1250) << text;
}

TEST(CellCases, TelemetryAndPowerLogsReadThemAlike) {
  for (const std::string_view time : cell_cases::times)
    expect_cells(time, "1250");
  for (const std::string_view number : cell_cases::numbers)
    expect_cells(cell_cases::times[0], number);
  for (const std::string_view missing : cell_cases::missing)
    expect_cells(cell_cases::times[0], "1250", fmt::format("2026-01-25T02:00:03Z;{};0\n", missing));
  for (const std::string_view total : cell_cases::totals)
    expect_cells(cell_cases::times[0], "1250", fmt::format("{};3750;\n", total));
}

TEST(TelemetryHosts, ComeFromPdshAndClush) {
  const std::string header = "timestamp, index, power.draw [W]\n";
  const std::string rows = in_rounds(header, "2026/01/25 10:00:0{}, 0, 100\n", 3);
  const std::string rule = "---------------\n";
  const std::string both = "k1 GPU 0: 2 s 200 J; k2 GPU 0: 2 s 200 J";
  EXPECT_EQ(
      read_recording(
          in_rounds("k1: " + header + "k2: " + header,
                    "k1: 2026/01/25 10:00:0{0}, 0, 100\nk2: 2026/01/25 10:00:0{0}, 0, 100\n", 3))
          .totals,
      both);
  EXPECT_EQ(read_recording(rule + "k1\n" + rule + rows + rule + "k2\n" + rule + rows).totals, both);
  EXPECT_EQ(read_recording(rule + "k[1-2] (2)\n" + rule + rows).totals, both);
}

TEST(TelemetryHosts, AreNotTakenForOneIfTheirRowsAreSorted) {
  const std::string header = "timestamp, index, power.draw [W]\n";
  for (const char* round :
       {"2026/01/25 10:00:0{0}.100, 0, 100\n2026/01/25 10:00:0{0}.100, 0, 600\n",
        "2026/01/25 10:00:0{0}.100, 0, 100\n2026/01/25 10:00:0{0}.350, 0, 600\n"}) {
    const std::string text = in_rounds(header, round, 10);
    EXPECT_EQ(read_recording(text).code, errc::telemetry_hosts) << round;
    EXPECT_EQ(read_recording(text, {.is_one_host = true}).samples.size(), 1U) << round;
  }
}

TEST(TelemetryHosts, AreNotLostAboveTheirHeader) {
  const auto sorted = [](const std::string& host) {
    return in_rounds("", host + ": 2026/01/25 10:00:0{}, 0, 100\n", 3) + host +
           ": timestamp, index, power.draw [W]\n";
  };
  EXPECT_EQ(read_recording(sorted("k1") + sorted("k2")).code, errc::telemetry_header);
}

TEST(TelemetryHosts, AreToldApartByTheirModels) {
  const std::string header = "timestamp, index, name, power.draw [W]\n";
  EXPECT_EQ(read_recording(in_rounds(header, "2026/01/25 10:00:0{}, 0, L40, 100\n") +
                           in_rounds(header, "2026/01/25 10:01:0{}, 0, A30, 50\n"))
                .totals,
            "GPU 0 (L40): 4 s 400 J; GPU 0 (A30): 4 s 200 J");
}

TEST(TelemetryHosts, LoseNoRowAboveTheHeaderSilently) {
  const std::string rows = in_rounds("", "k1: 2026/01/25 10:00:0{}, 0, 100, 90\n") +
                           "k1: timestamp, index, power.draw [W], utilization.gpu [%]\n";
  EXPECT_EQ(read_recording(in_rounds(rows, "k2: 2026/01/25 10:00:0{}, 0, 100, 90\n")).code,
            errc::telemetry_header);
  const char* const round =
      "k1: 17980000{}0\nk1: device,Average Graphics Package Power (W)\nk1: card0,100\n";
  EXPECT_EQ(read_recording(in_rounds("", round)).totals, "k1 GPU 0: 40 s 4000 J");
}

TEST(TelemetryCards, CombinesTheDiesOfAnMi250) {
  const ReadRecording read = read_recording(in_rounds(
      "",
      "179800000{}\ndevice,Average Graphics Package Power (W),GPU use (%)\ncard0,300.0,90\n"
      "card1,N/A (Secondary die),80\n\n"));
  EXPECT_EQ(read.totals, "GPU 0: 4 s 1200 J");
  EXPECT_TRUE(read.has_note("dies_combined"));
}

TEST(TelemetryCards, ReadsOneGpuWithoutAnIndex) {
  const std::string header = "timestamp, power.draw [W]\n";
  const ReadRecording read = read_recording(in_rounds(header, "2026/01/25 10:00:0{}.000, 200 W\n"));
  EXPECT_EQ(read.totals, "GPU 0: 4 s 800 J");
  const char* const burst = "2026/01/25 10:00:0{0}.000, 200 W\n2026/01/25 10:00:0{0}.004, 200 W\n";
  EXPECT_TRUE(read_recording(in_rounds(header, burst)).totals.starts_with("refused"));
}

}  // namespace
}  // namespace daymark::usage
