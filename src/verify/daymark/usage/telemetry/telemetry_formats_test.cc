// Five rounds of two GPUs, at 300 W and 200 W, as each tool prints them.
#include <gtest/gtest.h>

#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_testing.h"

namespace daymark::usage {
namespace {

constexpr const char* four_seconds = "GPU 0: 4 s 1200 J; GPU 1: 4 s 800 J";
constexpr const char* forty_seconds = "GPU 0: 40 s 12000 J; GPU 1: 40 s 8000 J";

/// Also checks that no line was taken for damaged.
std::string clean_totals(const std::string& header, const std::string& round) {
  const ReadRecording read = read_recording(in_rounds(header, round));
  return read.damaged() == 0 ? read.totals : to_text(read.summary, Language::english);
}

TEST(TelemetryFormats, DcgmiRoundEndsWhereAGpuComesAgain) {
  const std::string round = "GPU 1   200.000  0\nGPU-I 0  200.000  N/A\nGPU 0   300.000  88\n";
  EXPECT_EQ(clean_totals("#Entity  POWER  GPUTL\nID   W\n", round), four_seconds);
  EXPECT_EQ(clean_totals("", "# Entity  POWER  GPUTL\n      Id\n" + round), four_seconds);
  const std::string text = in_rounds("#Entity  POWER  GPUTL\n", round);
  EXPECT_TRUE(read_recording(text).notes.assumed_seconds);
  const ReadRecording stated = read_recording(text, {.sample_interval = seconds(10)});
  EXPECT_EQ(stated.totals, forty_seconds);
  EXPECT_FALSE(stated.notes.assumed_seconds);
  EXPECT_EQ(read_recording("[ops@n4 ~]$ dcgmi dmon -e 155,203 -d 10000\n" + text).totals,
            forty_seconds);
}

TEST(TelemetryFormats, ProfilingFieldsStandInForUtilisation) {
  const auto profile = read_recording("#Entity GRACT DRAMA POWER\nGPU 0 0.750 0.250 300\n");
  EXPECT_EQ(profile.samples.at(0).at(0).busy, 0.75);
  EXPECT_EQ(profile.samples.at(0).at(0).memory_busy, 0.25);
  const auto both = read_recording("#Entity GRACT GPUTL POWER\nGPU 0 0.750 50 300\n");
  EXPECT_EQ(both.samples.at(0).at(0).busy, 0.5);
}

TEST(TelemetryFormats, LinesMayBeginWithAHostOrATime) {
  EXPECT_EQ(clean_totals("a1: #Entity POWER\na1: ID W\nb1: #Entity POWER\nb1: ID W\n",
                         "a1: GPU 0 300\nb1: GPU 0 200\n"),
            "a1 GPU 0: 4 s 1200 J; b1 GPU 0: 4 s 800 J");
  EXPECT_EQ(clean_totals("Mar 09 10:00:00 #Entity POWER\nMar 09 10:00:00 ID W\n",
                         "Mar 09 10:00:{0}0 GPU 0 300\nMar 09 10:00:{0}0 GPU 1 200\n"),
            forty_seconds);
}

TEST(TelemetryFormats, NvidiaDmon) {
  EXPECT_EQ(clean_totals("", "# gpu  pwr gtemp  sm\n# Idx  W  C  %\n 0 300 - 90\n 1 200 - -\n"),
            four_seconds);
  EXPECT_EQ(clean_totals("#Date  Time  gpu  pwr\n#YYYYMMDD HH:MM:SS Idx W\n",
                         " 20270309 10:00:{0}0 0 300\n 20270309 10:00:{0}0 1 200\n"),
            forty_seconds);
  EXPECT_EQ(clean_totals("#Time, gpu, pwr, sm\n#HH:MM:SS, Idx, W, %\n",
                         "10:00:{0}0, 0, 300, 5\n10:00:{0}0, 1, 200, -\n"),
            forty_seconds);
  EXPECT_EQ(
      read_recording("#Time gpu pwr\n23:59:58 0 100\n23:59:59 0 100\n00:00:01 0 100\n").totals,
      "GPU 0: 3 s 300 J");
}

TEST(TelemetryFormats, AmdSmi) {
  EXPECT_EQ(clean_totals("'CTRL' + 'C' to stop watching output:\n",
                         " TIMESTAMP  GPU  XCP  POWER  PWR_CAP  GPU_T  GFX%  ENC%  VRAM_USAGE\n"
                         "18000000{0}0  0  0  300 W  750 W  51 °C  9 %  N/A  0.5/ 48.0 GB\n"
                         "18000000{0}0  0  1  300 W  750 W  51 °C  9 %  N/A  0.5/ 48.0 GB\n"
                         "18000000{0}0  1  0  200 W  750 W  50 °C  0 %  N/A  1.5/192.0 GB\n"),
            forty_seconds);
  EXPECT_EQ(clean_totals("timestamp,gpu,gfx_activity,vcn_activity,socket_power\n",
                         "180000000{0},0,7,\"[0, N/A]\",300\n180000000{0},1,0,\"[0, 0]\",200\n"),
            four_seconds);
  const auto idle = read_recording("timestamp,gpu,power_usage,gfx,mem\n1800000000,0,130,0,4\n");
  EXPECT_EQ(idle.samples.at(0).at(0).busy, 0);
  EXPECT_EQ(idle.samples.at(0).at(0).memory_busy, 0.04);
}

TEST(TelemetryFormats, RocmSmi) {
  EXPECT_EQ(clean_totals("",
                         "18000000{0}0\ndevice,Max Graphics Package Power (W),"
                         "Current Socket Graphics Package Power (W),GPU use (%)\n"
                         "card0,750.0,300.0,9\ncard1,750.0,200.0,0\n\n"),
            forty_seconds);
  EXPECT_EQ(clean_totals("",
                         "Tue Mar  9 10:00:{0}0 AM CET 2027\n===== Concise Info =====\n"
                         "Device  Node  IDs  Temp  Power  Partitions  SCLK  PwrCap  GPU%\n"
                         "         (DID,  GUID)  (Edge)  (Avg)  (Mem, Compute, ID)\n=======\n"
                         "0  4  0x1,  17  40.0°C  300.0W  NPS1, SPX, 0  99Mhz  750.0W  9%\n"
                         "1  5  0x1,  18  40.0°C  200.0W  N/A, N/A, 0  99Mhz  750.0W  0%\n"),
            forty_seconds);
  EXPECT_EQ(clean_totals("",
                         "GPU  Temp (DieEdge)  AvgPwr  PwrCap  GPU%\n"
                         "0  30.0c  300.0W  500.0W  9%\n1  30.0c  200.0W  500.0W  0%\n"),
            four_seconds);
}

TEST(TelemetryFormats, NpuSmi) {
  const std::string expected = "GPU 4: 4 s 1200 J";
  EXPECT_EQ(clean_totals("NpuID(Idx)  ChipId(Idx) Pwr(W)  AI Core(%)  Ctrl Cpu(%) Memory BW(%)\n",
                         "4  0  300.0  80  1  30\n4  1  -  80  1  30\n"),
            expected);
  const std::string box =
      "+------+\n| npu-smi 9.9    Version: 9.9 |\n"
      "| NPU  Name | Health | Power(W)  Temp(C) |\n| Chip | Bus-Id | AICore(%)  HBM-Usage(MB) |\n"
      "| 4  910B2 | OK | 300.0  40 |\n| 0 | 0000:11:00.0 | 80  1 / 2 |\n+======+\n"
      "| 4  910B2 | Warning | -  40 |\n| 1 | 0000:12:00.0 | 0  1 / 2 |\n"
      "| NPU  Chip | Process id | Process name |\n| 4  0 | 5150 | python |\n";
  EXPECT_EQ(clean_totals("", box), expected);
  EXPECT_EQ(clean_totals("", "2027年 03月 09日 星期二 10:00:{0}0 CST\n" + box),
            "GPU 4: 40 s 12000 J");
  const ReadRecording cut = read_recording(in_rounds("", box) + box.substr(0, box.find("0000:")));
  EXPECT_EQ(cut.totals, expected);
  EXPECT_EQ(cut.damaged(), 2U);
}

TEST(TelemetryFormats, GrafanaHasAColumnForEachGpu) {
  EXPECT_EQ(clean_totals("sep=,\n\"Time\",\"GPU 1\",\"GPU 0\",\"Total\",\"GPU 0 power limit\"\n",
                         "2027-03-09 10:00:{0}0,200 W,0.3 kW,500 W,700 W\n"),
            forty_seconds);
  EXPECT_EQ(clean_totals("time,gpu0_power_w,gpu0_util,GPU 1 Power (mW)\n", "{0},300,9,200000\n"),
            four_seconds);
  const std::string hosts = "gpu07 GPU 0: 4 s 1200 J; gpu08 GPU 0: 4 s 800 J";
  for (const char* header : {"Time,gpu07 GPU 0,gpu08 GPU 0\n", "Time,gpu07-gpu0,gpu08-gpu0\n",
                             "Time,gpu07 - 0,gpu08 - 0\n", "Time,gpu07:0,gpu08:0\n"})
    EXPECT_EQ(clean_totals(header, "180000000{0}000,300 W,200 W\n"), hosts) << header;
  EXPECT_EQ(clean_totals(R"(Time,"DCGM_FI_DEV_POWER_USAGE{Hostname=""gpu07"", gpu=""0""}",)"
                         R"("{__name__=""DCGM_FI_DEV_POWER_USAGE"",gpu=""0"",host=""gpu08""}")"
                         "\n",
                         "180000000{0}000,300,200\n"),
            hosts);
  EXPECT_EQ(clean_totals("Time,Metric,Value\n", "{0},GPU 0,300 W\n{0},GPU 1,200 W\n"),
            four_seconds);
}

TEST(TelemetryFormats, UnclearSeriesAreRefused) {
  const auto code = [](const char* text) { return read_recording(text).code; };
  EXPECT_EQ(code("Time,GPU 0\n1,300\n2,300\n"), errc::telemetry_series);
  EXPECT_EQ(code("Time,GPU 0\n1,30%\n2,30%\n"), errc::telemetry_series);
  EXPECT_EQ(code("Time,GPU 0,GPU 0\n1,300 W,200 W\n"), errc::telemetry_legend);
  EXPECT_EQ(code("Time,GPU 0 1,GPU 0 2\n1,300 W,200 W\n"), errc::telemetry_legend);
}

TEST(TelemetryFormats, UnitsAndNumberFormats) {
  for (const auto& [name, value] : {std::pair{"power (kW)", "1.25"},
                                    {"power_mw", "1250000"},
                                    {"POWER [W]", "\"1,250.0\""},
                                    {"power", "1\u00A0250\u00A0W"},
                                    {"功率（瓦）", "\"1250,0\""},
                                    {"power\ns,,kW", "1.25"}}) {
    const auto read = read_recording(fmt::format("time,gpu,{0}\n0,0,{1}\n2,0,{1}\n", name, value));
    EXPECT_EQ(read.totals, "GPU 0: 2 s 2500 J") << name;
  }
  const auto read = read_recording("time,gpu,power,tensor_active [%],energy [mJ]\n0,0,9,50,3000\n");
  EXPECT_EQ(read.samples.at(0).at(0).tensor_active, 0.5);
  EXPECT_EQ(read.samples.at(0).at(0).energy_joules, 3);
  EXPECT_EQ(read_recording("time,gpu,power [%]\n0,0,50\n").code, errc::telemetry_unit);
}

TEST(TelemetryFormats, DatesAsPeopleSaveThem) {
  for (const auto& [first, second] : {std::pair{"3/9/2027 11:59:59 PM", "3/10/2027 12:00:01 AM"},
                                      {"09/03/2027 23:59:59", "10/03/2027 00:00:01"},
                                      {"2027-03-09T10:00:00+01:00", "2027-03-09T04:00:02-05:00"},
                                      {"9-Mar-2027 10:00:00", "9-Mar-2027 10:00:02"},
                                      {"59:59.5", "00:01.5"},
                                      {"20270309105959", "20270309110001"},
                                      {"46455.50000000", "46455.50002315"}}) {
    const auto text = fmt::format("time,gpu,power\n{},0,100\n{},0,100\n", first, second);
    EXPECT_EQ(read_recording(text).totals, "GPU 0: 2 s 200 J") << first;
  }
}

TEST(TelemetryFormats, ErrorsNameTheCause) {
  const auto detail = [](const char* text) { return read_recording(text).detail; };
  EXPECT_TRUE(detail("Run 3\ntimestamp, index, utilization.gpu [%]\n")
                  .starts_with("line 2: the header has no power column"));
  EXPECT_TRUE(
      detail("timestamp, name, power.draw [W]\n1,L4,9\n1,L4,9\n").contains("no GPU column"));
  EXPECT_TRUE(detail("index, power.draw [W]\n0, 70 W\n").contains("no time column"));
  EXPECT_TRUE(detail("#Entity GPUTL\nGPU 0 5\n").contains("field 155"));
  EXPECT_TRUE(detail("t_s,gpu,power_w,tensr\n").contains("\"tensr\""));
  EXPECT_TRUE(detail("t_s,gpu,power_w\n0,0,70\n1,0,7 V\n2,0,7 V\n").starts_with("line 3: \"7 V\""));
  EXPECT_EQ(read_recording("PK\x03\x04 and more").code, errc::telemetry_workbook);
}

TEST(TelemetryFormats, ATitleIsNotAHeader) {
  EXPECT_EQ(read_recording(in_rounds("GPU power time series\n```\ntime;gpu;power\n",
                                     "{0};0;300,0\n{0};1;200,0\n"))
                .totals,
            four_seconds);
}

}  // namespace
}  // namespace daymark::usage
