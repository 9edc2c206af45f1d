// Which GPU and time a row belongs to, and what becomes of damaged rows.
#include <random>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_gpus_internal.h"
#include "daymark/usage/telemetry/telemetry_order_internal.h"
#include "daymark/usage/telemetry/telemetry_testing.h"

namespace daymark::usage {
namespace {

TEST(TelemetryGpus, HostsAndUuidsTellGpusApart) {
  EXPECT_EQ(
      read_recording(in_rounds("time,host,index,power\n", "{0},n10,0,300\n{0},n9,0,200\n")).totals,
      "n9 GPU 0: 4 s 800 J; n10 GPU 0: 4 s 1200 J");
  EXPECT_EQ(
      read_recording(in_rounds("time,index,uuid,power\n", "{0},0,GPU-b,300\n{0},0,GPU-a,200\n"))
          .totals,
      "GPU 0 (GPU-a): 4 s 800 J; GPU 0 (GPU-b): 4 s 1200 J");
  EXPECT_EQ(read_recording("time,index,uuid,power\n0,5,GPU-a,50\n1,5,[N/A],50\n2,6,GPU-a,50\n")
                .samples.at(5)
                .size(),
            3U);
}

TEST(TelemetryGpus, MigInstancesShareThePowerOfTheirGpu) {
  EXPECT_EQ(read_recording(in_rounds("time,gpu,UUID,GPU_I_ID,power\n",
                                     "{0},2,MIG-a,1,300\n{0},2,MIG-b,2,300\n"))
                .totals,
            "GPU 2: 4 s 1200 J");
}

TEST(TelemetryGpus, HostNamesIgnoreUnicodeNormalisation) {
  EXPECT_EQ(read_recording("time,host,gpu,power\n0,k\u00F6,0,50\n1,ko\u0308,0,50\n").totals,
            "k\u00F6 GPU 0: 1 s 50 J");
}

TEST(TelemetryGpus, AClusterMayHaveThousands) {
  internal::GpuRegistry gpus;
  for (unsigned i = 0; i < 2000; ++i)
    ASSERT_EQ(gpus.identify({.host = std::to_string(i / 8), .index = i % 8}), i);
  EXPECT_EQ(gpus.numbers().back(), 1999U);
}

TEST(TelemetryDamage, ACutLastLineIsSkipped) {
  const std::string whole = in_rounds("time, index, power.draw [W]\n", "{0}, 0, 300.00 W\n");
  const std::string last = "5, 0, 310.00 W";
  for (std::size_t size = 1; size < last.size(); ++size) {
    const ReadRecording read = read_recording(whole + last.substr(0, size));
    EXPECT_EQ(read.totals, "GPU 0: 4 s 1200 J") << size;
    EXPECT_EQ(read.damaged(), 1U) << size;
  }
  EXPECT_EQ(read_recording(whole + last).totals, "GPU 0: 5 s 1505 J");
  EXPECT_EQ(read_recording("time,gpu,power\n0,0,300\n1,0,300\n2,0,31").totals, "GPU 0: 1 s 300 J");
}

TEST(TelemetryDamage, ALostGpuDoesNotSpoilTheOthers) {
  const std::string start =
      "time, index, power.draw [W], utilization.gpu [%]\n"
      "8, 1, 200 W, [Insufficient Permissions]\n9, 1, 200 W, 5 %\n";
  for (const std::string lost : {"Unable to determine the device handle for GPU1: Unknown Error\n",
                                 "1{0}, 1, [GPU is lost], [GPU is lost]\n"}) {
    const auto read = read_recording(in_rounds(start, lost + lost + "1{0}, 0, 300 W, 5 %\n"));
    EXPECT_EQ(read.totals, "GPU 0: 4 s 1200 J; GPU 1: 1 s 200 J");
    EXPECT_EQ(read.damaged(), 10U);
    EXPECT_EQ(read.summary.skipped.back().examples.front().line, 4U);
    EXPECT_EQ(read.notes.missing, 1U);
  }
}

TEST(TelemetryOrder, TheEndOfDaylightSavingTimeIsUndone) {
  std::vector<std::string> times{"02:59:50", "02:59:55", "02:00:00", "02:00:05", "02:00:10"};
  for (int direction = 0; direction < 2; ++direction) {
    std::string text = "timestamp,index,power.draw\n";
    for (const std::string& time : times)
      text += "2027/10/31 " + time + ",0,100\n";
    const ReadRecording read = read_recording(text);
    EXPECT_EQ(read.totals, "GPU 0: 20 s 2000 J");
    EXPECT_TRUE(read.has_note("clock_back"));
    std::ranges::reverse(times);
  }
}

TEST(TelemetryOrder, TwoRecordingsOfOnePeriodAreRefused) {
  const auto recording = [](const char* row) { return in_rounds("time,gpu,power\n", row, 12); };
  const std::string first = recording("{0},0,300\n");
  for (const char* second : {"{0},0,300\n", "{0},0,200\n", "{0}.5,0,200\n"})
    EXPECT_EQ(read_recording(first + recording(second)).code, errc::telemetry_order) << second;
  EXPECT_EQ(read_recording(recording("{0},0,300\n{0},0,200\n")).code, errc::telemetry_hosts);
  const ReadRecording repeated = read_recording(first + "10,0,300\n11,0,300\n");
  EXPECT_EQ(repeated.totals, "GPU 0: 11 s 3300 J");
}

TEST(TelemetryOrder, ABriefSecondHostIsReported) {
  const std::string first = in_rounds("time,gpu,power\n", "{0},0,300\n", 40);
  EXPECT_EQ(read_recording(first + "39,0,90\n40,0,300\n40,0,90\n").code, errc::telemetry_hosts);
  const std::string longer = in_rounds("time,gpu,power\n", "{0},0,300\n", 99);
  const ReadRecording read = read_recording(longer + "98,0,90\n99,0,300\n99,0,90\n");
  EXPECT_TRUE(read.has_note("same_time"));
  EXPECT_TRUE(read.summary.may_be_incomplete());
  EXPECT_FALSE(read_recording(first + "39,0,300\n").has_note("same_time"));
  const std::string named = in_rounds("time,host,gpu,power\n", "{0},a,0,300\n", 40);
  EXPECT_FALSE(read_recording(named + "39,a,0,90\n").has_note("same_time"));
}

TEST(TelemetryOrder, JoinedFilesAreSortedAndMayHaveOtherColumns) {
  const std::string later = in_rounds("time,gpu,power\n", "1{0},0,100\n", 10);
  const ReadRecording read =
      read_recording(later + in_rounds("power,time,gpu\n", "100,{0},0\n", 10));
  EXPECT_EQ(read.totals, "GPU 0: 19 s 1900 J");
  EXPECT_TRUE(read.has_note("time_order"));
  EXPECT_EQ(read_recording(later + "time,gpu,gpu_util\n20,0,50\n").code, errc::telemetry_header);
}

TEST(TelemetryOrder, AStrayTimeIsSkippedWhereverItIs) {
  const std::string header = "timestamp,index,power.draw\n";
  const std::string rows = in_rounds("", "2027/03/09 08:00:0{0},0,200\n");
  for (const std::string stray : {"27/03/09 07:59:59,0,200\n", "1970/01/01 00:00:31,0,200\n"}) {
    const ReadRecording first = read_recording(fmt::format("{}{}{}", header, stray, rows));
    EXPECT_EQ(first.totals, "GPU 0: 4 s 800 J");
    EXPECT_EQ(first.damaged(), 1U);
    EXPECT_EQ(first.summary.skipped.back().examples.front().line, 2U);
    EXPECT_EQ(read_recording(fmt::format("{}{}{}", header, rows, stray)).totals, first.totals);
  }
  const ReadRecording metrics =
      read_recording(in_rounds("npu_chip_info_power{id=\"0\"} 90 18000000090\n",
                               "npu_chip_info_power{{id=\"0\"}} 90 180000000{0}000\n"));
  EXPECT_EQ(metrics.totals, "GPU 0: 4 s 360 J");
  EXPECT_EQ(metrics.damaged(), 1U);
}

TEST(TelemetryOrder, TheClockOfAGpuWithAUuidMayStepBack) {
  const std::string before = in_rounds("time,gpu,uuid,power\n", "{0},0,GPU-a,100\n", 16);
  const ReadRecording read = read_recording(in_rounds(before, "1{0}.5,0,GPU-a,100\n", 8));
  EXPECT_EQ(read.totals, "GPU 0: 17.5 s 1750 J");
  EXPECT_TRUE(read.has_note("time_order"));
  EXPECT_TRUE(read.summary.may_be_incomplete());
}

TEST(TelemetryDamage, AHeaderMayFollowACutLine) {
  const std::string cut = in_rounds("time,gpu,power\n", "{0},0,100\n") + "5,0,1";
  for (const std::string& rest : {in_rounds("time,gpu,power\n", "1{0},0,100\n"),
                                  in_rounds("time,power,gpu\n", "1{0},100,0\n")}) {
    const ReadRecording read = read_recording(cut + rest);
    EXPECT_EQ(read.totals, "GPU 0: 14 s 1400 J");
    EXPECT_EQ(read.damaged(), 1U);
  }
}

TEST(TelemetryDamage, UnitsAndNamesWithSpacesAreNotDamage) {
  EXPECT_EQ(read_recording(
                in_rounds("time,device,power\n", "{0},card0,80\n{0},card1,N/A (Secondary die)\n"))
                .totals,
            "GPU 0: 4 s 320 J");
  EXPECT_EQ(read_recording(in_rounds("GPU  PCIE_BW  POWER  GFX_UTIL\n",
                                     "2  N/A Mb/s  80 W  N/A (Secondary die)\n"))
                .totals,
            "GPU 2: 4 s 320 J");
  EXPECT_EQ(
      read_recording(in_rounds("#Entity  DVNAM  POWER\n", "GPU 1  NVIDIA A100 80GB PCIe  80.0\n"))
          .totals,
      "GPU 1: 4 s 320 J");
}

TEST(TelemetryDamage, ARowOfValuesIsNotAHeader) {
  const std::string row = "2027/03/09 08:00:0{0}, 0, NVIDIA L4, 40 W\n";
  EXPECT_TRUE(read_recording(in_rounds("", row)).detail.contains("noheader"));
  EXPECT_TRUE(read_recording(in_rounds("timestamp, fan.speed, name, power.draw\n", row))
                  .has_note("one_gpu"));
}

TEST(TelemetrySources, AnEmptySourceDoesNotHideAnother) {
  for (const char* row : {"{0},0,[N/A],70\n", "{0},0,0,70\n", "{0},0,70,500\n"}) {
    EXPECT_EQ(read_recording(in_rounds("time,gpu,power.draw,power.draw.instant\n", row)).totals,
              "GPU 0: 4 s 280 J");
  }
  EXPECT_EQ(read_recording(in_rounds("",
                                     "gpu_power_usage{{gpu_id=\"0\"}} 0 180000000{0}\n"
                                     "gpu_package_power{{gpu_id=\"0\"}} 70 180000000{0}\n"))
                .totals,
            "GPU 0: 4 s 280 J");
  const ReadRecording stuck =
      read_recording(in_rounds("t_s,gpu,power_w,energy_j\n", "{0},0,70,55\n{0},1,70,5{0}\n"));
  EXPECT_FALSE(stuck.samples.at(0).back().energy_joules);
  EXPECT_TRUE(stuck.samples.at(1).back().energy_joules);
  EXPECT_TRUE(stuck.has_note("stuck_counter"));
}

TEST(TelemetryGpus, TheNamesOfFilesTellHostsApart) {
  const std::string grep = in_rounds("a.log:time,gpu,power\n", "a.log:{0},0,50\n") +
                           in_rounds("b.log:time,gpu,power\n", "b.log:{0},0,60\n");
  const std::string tail = in_rounds("==> a.log <==\n#Entity  POWER\n", "GPU 0  50\n") +
                           in_rounds("==> b.log <==\n#Entity  POWER\n", "GPU 0  60\n");
  for (const std::string& text : {grep, tail}) {
    const ReadRecording read = read_recording(text);
    EXPECT_EQ(read.totals, "a.log GPU 0: 4 s 200 J; b.log GPU 0: 4 s 240 J");
    EXPECT_EQ(read.damaged(), 0U);
    EXPECT_TRUE(read.has_note("files_as_hosts"));
  }
}

TEST(TelemetryGpus, TheNameOfAContainerIsNotAHost) {
  const auto series = [](const std::string& labels) {
    return in_rounds("", "DCGM_FI_DEV_POWER_USAGE{{gpu=\"0\"," + labels + "}} 50 180000000{0}\n");
  };
  EXPECT_EQ(read_recording(series(R"(Hostname="localhost",instance="a")") +
                           series(R"(Hostname="localhost",instance="b")"))
                .totals,
            "a GPU 0: 4 s 200 J; b GPU 0: 4 s 200 J");
  EXPECT_EQ(read_recording(series(R"(Hostname="gpu-exporter-x7",node="a")") +
                           series(R"(Hostname="mon-k2",pod="mon-k2",node="a")"))
                .totals,
            "a GPU 0: 4 s 200 J");
}

RC_GTEST_PROP(TelemetryOrder, EveryRowIsCountedAndOrderChangesNoTotal, ()) {
  std::mt19937 random(*rc::gen::arbitrary<unsigned>());
  std::array<std::size_t, 4> columns{0, 1, 2, 3};
  const auto line = [&](const std::array<std::string, 4>& cells) {
    return fmt::format("{},{},{},{}\n", cells.at(columns[0]), cells.at(columns[1]),
                       cells.at(columns[2]), cells.at(columns[3]));
  };
  std::vector<std::array<std::string, 4>> rows;
  const unsigned gpus = *rc::gen::inRange(1U, 5U);
  for (unsigned i = 0, count = *rc::gen::inRange(2U, 12U) * gpus; i < count; ++i) {
    rows.push_back({fmt::format("2027-03-09 10:00:{:02}", i / gpus),
                    fmt::format("n{}", i % gpus / 2), std::to_string(i % gpus % 2),
                    std::to_string(random() % 700)});
  }
  const std::size_t good = rows.size();
  rows.resize(good + *rc::gen::inRange(0U, 3U), {"2027-03-09 10:00:00", "n0", "0", "x"});
  const auto read = [&] {
    std::string text = line({"timestamp", "hostname", "index", "power.draw [W]"});
    for (const auto& row : rows)
      text += line(row);
    return read_recording(text);
  };
  const ReadRecording ordered = read();
  std::ranges::shuffle(rows, random);
  std::ranges::shuffle(columns, random);
  const ReadRecording shuffled = read();
  RC_ASSERT(shuffled.totals == ordered.totals);
  RC_ASSERT(shuffled.summary.rows_read == rows.size() + 1);
  RC_ASSERT(shuffled.summary.rows_used == good);
  RC_ASSERT(shuffled.damaged() == rows.size() - good);
}

RC_GTEST_PROP(TelemetryOrder, TheStoreSortsMoreThanOneBlock, (std::vector<std::int64_t> times)) {
  internal::SampleStore store(*rc::gen::inRange<std::size_t>(1, 9));
  for (const std::int64_t time : times)
    RC_ASSERT(store.append({.millis = time}).has_value());
  std::vector<std::int64_t> visited;
  const auto visit = [&](const internal::StoredSample& sample) {
    visited.push_back(sample.millis);
    return ok();
  };
  RC_ASSERT(store.visit_sorted([](internal::StoredSample&) {}, visit).has_value());
  std::ranges::sort(times);
  RC_ASSERT(visited == times);
}

}  // namespace
}  // namespace daymark::usage
